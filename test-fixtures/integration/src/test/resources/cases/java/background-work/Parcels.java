package com.example.depot;

import dev.fencing.annotations.NonJobWriter;
import io.awspring.cloud.sqs.annotation.SqsListener;
import org.springframework.jdbc.core.JdbcTemplate;

@NonJobWriter(tables = "parcel", reason = "edits in the web UI")
class Parcels {
    JdbcTemplate jdbc;
    volatile boolean running;

    public void close(long id) {
        jdbc.update("UPDATE parcel SET open = false WHERE id = ?", id);
    }

    // expect: UnfencedWrite
    @SqsListener("lost")
    public void lost(long id) {
        jdbc.update("DELETE FROM parcel WHERE id = ?", id);
    }

    public void start() {
        new Thread(this::reap).start();
    }

    // expect: UnfencedWrite
    private void reap() {
        while (running) {
            jdbc.update("DELETE FROM parcel WHERE NOT open");
        }
    }
}
