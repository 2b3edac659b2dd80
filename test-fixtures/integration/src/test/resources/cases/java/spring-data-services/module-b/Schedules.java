package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.spring.*;
import java.util.*;
import java.util.function.*;
import org.springframework.data.jpa.repository.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.*;

record Paid(long id) {}

@Scheduled(cron = "@daily")
@interface Nightly {}

@NonJobWriter(tables = "line", reason = "web edits")
class Desk implements LongConsumer {
    Lines lines;
    FencedJobs jobs;

    @org.springframework.context.event.EventListener void on(Paid paid) { lines.deleteAll(); }
    @Override public void accept(long id) { lines.deleteById(id); }
    void runNow() { jobs.runIfFree("a", tx -> lines.getReferenceById(1L).amount++); }
    @Nightly @NonJobWriter(tables = "line", reason = "safe to repeat") void declared() { lines.deleteAll(); }

    // expect: UnfencedWrite
    @Nightly void addedLater() { lines.deleteAll(); }
}

abstract class Store<T> {
    abstract JpaRepository<T, Long> repository();

    @FencedWrite("line") void drop(long id) { repository().deleteById(id); }
}

abstract class LineStore extends Store<Line> {}

class Schedules implements org.quartz.Job {
    org.springframework.context.ApplicationEventPublisher events;
    org.springframework.scheduling.TaskScheduler scheduler;
    LongConsumer consumer;
    Desk desk;
    LineStore store;
    FencedJobs jobs;
    JdbcTemplate jdbc;

    @Nightly
    void nightly(Line loaded) {
        record Pair(Line line) {}
        desk.runNow();
        jobs.runIfFree("a", tx -> jdbc.update("DELETE FROM line"));
        events.publishEvent("other");
        jobs.runIfFree("a", tx -> store.drop(1));

        // expect: UnfencedWrite
        store.drop(1);

        // expect: UnfencedWrite
        events.publishEvent(new Paid(1));

        // expect: UnfencedWrite
        consumer.accept(1);

        // expect: UnfencedWrite
        OptionalLong.of(1).ifPresent(desk);

        // expect: UnfencedWrite
        new Pair(loaded).line().amount++;
    }

    void start() {
        events.publishEvent(new Paid(1));

        // expect: UnfencedWrite
        scheduler.scheduleAtFixedRate(() -> desk.accept(1), java.time.Duration.ofHours(1));
    }

    // expect: UnfencedWrite
    @Override public void execute(org.quartz.JobExecutionContext context) { desk.accept(1); }
}
