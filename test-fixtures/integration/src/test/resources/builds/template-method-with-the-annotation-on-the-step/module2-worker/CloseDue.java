package com.policyco.app.worker;

import com.policyco.app.common.Routine;
import dev.fencing.annotations.FencedJob;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class CloseDue extends Routine {
    @Autowired JdbcTemplate jdbc;

    @Override
    @FencedJob(value = "policy-job", transactions = FencedJob.Transactions.EACH)
    public void execute() {
        jdbc.update("UPDATE policy SET state = 'closed' WHERE state = 'due'");
    }
}
