package com.depositco.app;

import dev.fencing.annotations.FencedJob;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class Sweep {
    @Autowired Facts facts;

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "deposit-job", transactions = FencedJob.Transactions.EACH)
    @Transactional
    public void run() {
        facts.announce(new Lapsed(1));
    }

    @Scheduled(fixedDelay = 60_000)
    public void statistics() {
        facts.announce(new Counted(1));
    }
}
