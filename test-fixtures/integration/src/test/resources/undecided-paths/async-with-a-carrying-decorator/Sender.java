package com.mailingco.app;

import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;

@Service
public class Sender {
    @Autowired JdbcTemplate jdbc;

    @Async("jobPool")
    public CompletableFuture<Integer> send(long id) {
        return CompletableFuture.completedFuture(jdbc.update("UPDATE mailing SET state = 'sent' WHERE id = ?", id));
    }
}
