package com.chargeco.app;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.annotation.Recover;
import org.springframework.retry.annotation.Retryable;
import org.springframework.stereotype.Service;

@Service
public class Gateway {
    @Autowired JdbcTemplate jdbc;

    @Retryable(maxAttempts = 3)
    public void send(long id) {
        jdbc.update("UPDATE charge SET state = 'sent' WHERE id = ?", id);
    }

    @Recover
    public void giveUp(RuntimeException failure, long id) {
        jdbc.update("UPDATE charge SET state = 'failed' WHERE id = ?", id);
    }
}
