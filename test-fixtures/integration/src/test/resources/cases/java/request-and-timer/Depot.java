package com.example.depot;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import java.util.concurrent.Executor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@Service
@FencedTable(value = "crate", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Parcels {
    JdbcTemplate jdbc;

    // expect: none
    public void close() {
        jdbc.update("UPDATE parcel SET state = 'closed'");
        jdbc.update("UPDATE crate SET state = 'closed'");
    }
}

@Service
class Nightly {
    Parcels parcels;

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) public void unleased() { parcels.close(); }
}

@RestController
class Desk {
    Parcels parcels;
    JdbcTemplate jdbc;
    Executor pool;

    // expect: none
    @PostMapping public void close() { parcels.close(); }

    // expect: UnfencedWrite
    @PostMapping public void otherTable() { jdbc.update("UPDATE ledger SET closed = TRUE"); }

    // expect: UnfencedWrite
    @PostMapping public void onPool() { pool.execute(() -> parcels.close()); }
}
