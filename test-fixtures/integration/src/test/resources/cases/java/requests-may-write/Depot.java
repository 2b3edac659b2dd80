package com.example.depot;

import dev.fencing.annotations.*;
import dev.fencing.runtime.CurrentJob;
import java.util.concurrent.*;
import java.util.function.Consumer;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.convert.converter.Converter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.*;
import org.springframework.stereotype.*;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.*;
import org.springframework.web.bind.annotation.*;

@Service
class Parcels {
    JdbcTemplate jdbc;

    // expect: none
    public void close() { jdbc.update("UPDATE parcel SET state = 'closed'"); }
}

@Service
class Nightly {
    Parcels parcels;
    Desk desk;

    // expect: none
    @Scheduled(fixedDelay = 1) @FencedJob(value = "leased", transactions = FencedJob.Transactions.EACH)
    public void leased() { parcels.close(); }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) public void unleased() { parcels.close(); }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) public void throughTheHandler() { desk.close(); }
}

record Closed() {}

@Service
class AfterCommit {
    Parcels parcels;

    // expect: none
    @TransactionalEventListener public void on(Closed event) { parcels.close(); }
}

@interface TopicMapping {}

abstract class BaseDesk {
    Parcels parcels;

    // expect: none
    @DeleteMapping public void inherited() { parcels.close(); }
}

interface Api { @PutMapping void declared(); }

@RestController
class Desk extends BaseDesk implements Api {
    JdbcTemplate jdbc;
    Executor pool;
    ScheduledExecutorService timers;
    ApplicationEventPublisher events;
    TransactionTemplate transaction;

    // expect: none
    @PostMapping public void close() { parcels.close(); }
    @Override public void declared() { parcels.close(); }
    @PostMapping public void inTransaction() { transaction.executeWithoutResult(status -> parcels.close()); }
    @PostMapping public void publish() { events.publishEvent(new Closed()); }
    @ExceptionHandler public void failed(IllegalStateException failure) { parcels.close(); }

    // expect: none
    @PostMapping @NonJobWriter(tables = "ledger", reason = "the form")
    public void withAnotherTable() { parcels.close(); jdbc.update("DELETE FROM ledger"); }

    // expect: none
    @PostMapping public void afterCommit() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override public void afterCommit() { parcels.close(); }
        });
    }

    // expect: UnfencedWrite
    @PostMapping public void otherTable() { jdbc.update("UPDATE ledger SET closed = TRUE"); }

    // expect: UnfencedWrite
    @PostMapping public void onPool() { pool.execute(() -> parcels.close()); }

    // expect: UnfencedWrite
    @PostMapping public void carried() { pool.execute(CurrentJob.carry(() -> parcels.close())); }

    // expect: UnfencedWrite
    @PostMapping public void startsTimer() { timers.scheduleAtFixedRate(() -> parcels.close(), 1, 1, TimeUnit.HOURS); }

    // expect: UnfencedWrite
    @PostMapping @Async public void asynchronous() { parcels.close(); }

    // expect: UnfencedWrite
    @PostMapping @Scheduled(fixedDelay = 1) public void alsoTimer() { parcels.close(); }

    // expect: UnfencedWrite
    @PostMapping public void underClaim(@FencingEpoch long epoch) { parcels.close(); }

    // expect: UnfencedWrite
    @TopicMapping public void ownAnnotation() { parcels.close(); }

    // expect: UnfencedWrite
    public void unused() { parcels.close(); }
}

@Controller
@interface Page {}

@Page
class Composed {
    Parcels parcels;

    // expect: none
    @OwnPost public void close() { parcels.close(); }
}

@RequestMapping(method = RequestMethod.POST)
@interface OwnPost {}

interface BillingClient { @PostMapping void bill(); }

/** A client's library calls it for whoever uses the client. */
@Component
class BillingFallback implements BillingClient {
    Parcels parcels;

    // expect: UnfencedWrite
    @Override public void bill() { parcels.close(); }
}

@RestController
class Task implements Runnable {
    Parcels parcels;

    // expect: UnfencedWrite
    @Override @PostMapping public void run() { parcels.close(); }
}

interface Closing { void close(); }

/** A request calls each of these, but so may a framework. */
@Component
class AlsoCalled implements AutoCloseable, Closing {
    Parcels parcels;

    // expect: UnfencedWrite
    public void close() { parcels.close(); }

    // expect: UnfencedWrite
    public void start() { parcels.close(); }

    // expect: none
    public void other() { parcels.close(); }
}

@org.springframework.context.annotation.Configuration
class Wiring {
    @org.springframework.context.annotation.Bean(initMethod = "start")
    AlsoCalled alsoCalled() { return new AlsoCalled(); }
}

@RestController
class Trigger {
    AlsoCalled bean;

    // expect: none
    @PostMapping public void now() { bean.close(); bean.start(); bean.other(); }
}

record Form() {}

interface Sink extends Consumer<String> {
    void accept(String label);
    void accept(Form form);
    void accept(String label, String note);
}

interface Channel<T> extends Consumer<T> { void accept(T value); }

interface Batch extends Executor { void execute(Runnable task); }

interface Labels extends Converter<String, String> {
    @Override String convert(String label);
    String convert(Form form);
}

/** An own interface repeats the library's method, and declares overloads that no library calls. */
@Component
class Redeclared implements Sink, Batch, Labels {
    Parcels parcels;

    // expect: UnfencedWrite
    @Override public void accept(String label) { parcels.close(); }

    // expect: UnfencedWrite
    @Override public void execute(Runnable task) { parcels.close(); }

    // expect: none
    @Override public void accept(Form form) { parcels.close(); }
    @Override public void accept(String label, String note) { parcels.close(); }
    @Override public String convert(Form form) { parcels.close(); return ""; }

    // expect: UnfencedWrite
    @Override public String convert(String label) { parcels.close(); return label; }
}

@Component
class Forms implements Channel<Form> {
    Parcels parcels;

    // expect: UnfencedWrite
    @Override public void accept(Form form) { parcels.close(); }
}

@RestController
class Counter {
    Redeclared bean;
    Forms forms;

    // expect: none
    @PostMapping public void now(Form form, Runnable task) {
        bean.accept("a");
        bean.accept(form);
        bean.accept("a", "b");
        bean.execute(task);
        bean.convert("a");
        bean.convert(form);
        forms.accept(form);
    }
}

// expect: InvalidAllowance
@FencedTable(value = "stock", requestsMayWrite = true)
class Stock {}
