package com.example.depot;

import dev.fencing.annotations.NonJobWriter;
import dev.fencing.annotations.UnfencedWriteAllowed;
import java.util.concurrent.Executor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.PostMapping;

@Service
class Parcels {
    JdbcTemplate jdbc;

    // Two requests and an unknown caller give one finding.
    // expect: UnfencedWrite
    public void close() { jdbc.update("UPDATE parcel SET open = false"); }

    // expect: UnfencedWrite
    public void weigh() { jdbc.update("UPDATE parcel SET weight = 1"); }

    // Only a job reaches this, and the job needs the lease.
    // expect: none
    public void expire() { jdbc.update("DELETE FROM parcel"); }

    // expect: none
    public void repair() { jdbc.update("UPDATE parcel SET weight = 0"); }

    // expect: none
    public void label() { jdbc.update("UPDATE parcel SET label = 'a'"); }
}

class Depot {
    Parcels parcels;
    Executor pool;

    // expect: none
    @PostMapping public void close() { parcels.close(); }

    // expect: none
    @PostMapping public void closeAgain() { parcels.close(); }

    // expect: none
    public void uncalled() { parcels.close(); }

    // expect: none
    @PostMapping public void weighLater() { pool.execute(() -> parcels.weigh()); }

    // A job has its own finding, even if the write has one.
    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) public void closeAll() { parcels.close(); }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) public void expire() { parcels.expire(); }

    // expect: none
    @UnfencedWriteAllowed(tables = "parcel", reason = "the workers are stopped")
    @PostMapping public void repair() { parcels.repair(); }

    // expect: none
    @NonJobWriter(tables = "parcel", reason = "the web UI")
    @PostMapping public void label() { labelLater(); }

    // The writer above does not cover the other thread, which is what its author must know.
    // expect: UnfencedWrite
    void labelLater() { pool.execute(() -> parcels.label()); }
}
