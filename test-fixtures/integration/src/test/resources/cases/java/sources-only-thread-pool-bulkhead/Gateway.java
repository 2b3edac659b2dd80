package com.exportco.app;

import io.github.resilience4j.bulkhead.annotation.Bulkhead;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Gateway {
    @Autowired JdbcTemplate jdbc;

    // expect: UnfencedWrite
    @Bulkhead(name = "gateway", type = Bulkhead.Type.THREADPOOL)
    public CompletableFuture<Integer> send(long id) {
        return CompletableFuture.completedFuture(jdbc.update("UPDATE export SET state = 'sent' WHERE id = ?", id));
    }
}
