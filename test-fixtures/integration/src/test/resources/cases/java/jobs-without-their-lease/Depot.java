package com.example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
class Parcels {
    JdbcTemplate jdbc;

    public void close() { jdbc.update("UPDATE parcel SET state = 'closed'"); }
}

interface Step {
    void perform();
}

@Service
class Closing implements Step {
    Parcels parcels;

    Closing(Steps steps) { steps.register(this); }

    @Override @FencedJob(value = "closing", transactions = FencedJob.Transactions.ONE) public void perform() { parcels.close(); }
}

@Service
class Steps {
    private final List<Step> registered = new ArrayList<>();
    @Autowired List<Step> injected;

    public void register(Step step) { registered.add(step); }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) public void runRegistered() { registered.forEach(each -> each.perform()); }

    // expect: none
    @Scheduled(fixedDelay = 1) public void runInjected() { injected.forEach(each -> each.perform()); }
}

@Async
abstract class Detached {}

@Service
class Later extends Detached {
    Parcels parcels;

    public void close() { parcels.close(); }
}

@Service
@NonJobWriter(tables = "parcel", reason = "the counter")
class Counter {
    Parcels parcels;
    Executor pool;

    // expect: UnknownEntryPoint
    private final Runnable flush = () -> parcels.close();

    public void flushLater() { pool.execute(flush); }
}

@Service
class Archive {
    private final JdbcTemplate jdbc = new JdbcTemplate();

    @Autowired @Qualifier("archivePool") public void use(DataSource pool) { jdbc.setDataSource(pool); }

    // expect: UnfencedWrite
    @FencedJob(value = "archive", transactions = FencedJob.Transactions.ONE) public void clear() { jdbc.update("DELETE FROM parcel"); }
}

class Tenants extends AbstractRoutingDataSource {
    static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

    @Override protected Object determineCurrentLookupKey() { return CURRENT.get(); }
}

@Service
class Nightly {
    Parcels parcels;
    Later later;
    Counter counter;

    // expect: UnfencedWrite
    @FencedJob(value = "later", transactions = FencedJob.Transactions.ONE) public void inheritsAsync() { later.close(); }

    @FencedJob(value = "flush", transactions = FencedJob.Transactions.ONE) public void startsCallback() { counter.flushLater(); }

    // expect: UnverifiableDatabase
    @FencedJob(value = "north", transactions = FencedJob.Transactions.ONE) public void choosesTenant() {
        Tenants.CURRENT.set("north");
        try { parcels.close(); } finally { Tenants.CURRENT.remove(); }
    }

    // expect: none
    @FencedJob(value = "home", transactions = FencedJob.Transactions.ONE) public void returnsHome() {
        Tenants.CURRENT.set("north");
        try { System.out.println("north"); } finally { Tenants.CURRENT.remove(); }
        parcels.close();
    }
}
