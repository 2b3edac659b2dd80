package com.badgeco.app.feature;

import com.badgeco.app.platform.Chore;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class ExpireBadge implements Chore {
    @Autowired JdbcTemplate jdbc;

    @Override
    public void perform() {
        jdbc.update("UPDATE badge SET state = 'expired' WHERE state = 'due'");
    }
}
