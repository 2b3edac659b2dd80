package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.operations.JobOperations;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call can wait or stand by for the holder of its name. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class WaitingTest {

    private final List<String> ranOn = new CopyOnWriteArrayList<>();
    private final NamedLeases.Task task =
            execution -> ranOn.add(Thread.currentThread().getName());

    @ParameterizedTest
    @EnumSource
    void oneOfThoseThatStandByRunsTheJobOfAWorkerThatHasDied(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance first = new Instance(service, 3);
                Instance second = new Instance(service, 3)) {
            assertThat(first.leases.tryAcquire("bonus", "dead", MINUTE)).isPresent();
            for (Instance instance : List.of(first, second, first)) {
                assertThat(Internals.standingBy(instance.leases, MINUTE).runIfFree("bonus", "w", MINUTE, task))
                        .isFalse();
            }
            service.execute("UPDATE fencing_lease SET lease_expires_at = '2021-01-01 00:00:00'");
            Instance.await(() -> Internals.isDone(first.leases, "bonus"));
            Thread.sleep(700);
        }
        assertThat(ranOn).containsExactly("fencing-standby");
        assertThat(service.number("SELECT lease_epoch FROM fencing_lease")).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void theRowSpacesAndBoundsTheAttemptsAndKeepsTheStart(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 3)) {
            NamedLeases leases = Internals.standingBy(instance.leases.withMinInterval(MINUTE), MINUTE);
            assertThat(leases.tryAcquire("bonus", "dead", MINUTE)).isPresent();
            assertThat(leases.runIfFree("bonus", "w", MINUTE, execution -> {
                        task.run(execution);
                        execution.release();
                    }))
                    .isFalse();
            String longAgo = "'2021-01-01 00:00:00'";
            service.execute("UPDATE fencing_lease SET worker = 'dead (attempt 3)', run_at = " + longAgo
                    + ", lease_expires_at = " + longAgo);
            String ended = "SELECT COUNT(*) FROM fencing_lease WHERE status = 'pending' AND run_at = " + longAgo
                    + " AND lease_expires_at > run_at AND worker LIKE 'w %% (attempt %d)'";
            for (int attempt = 4; attempt <= 5; attempt++) {
                String query = ended.formatted(attempt);
                Instance.await(() -> service.number(query) == 1);
                Thread.sleep(900);
                assertThat(ranOn).as("before the pause has ended").hasSize(attempt - 3);
                service.execute("UPDATE fencing_lease SET lease_expires_at = " + longAgo);
            }
            Thread.sleep(900);
        }
        assertThat(ranOn).hasSize(2);
    }

    @Test
    void aCallThatWaitsForAPausedNameSaysSoAndRunsAfterThePause() throws Exception {
        List<String> log = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(NamedLeases.class.getName());
        logger.setFilter(entry -> log.add(entry.getMessage()));
        try (Instance instance = new Instance(JobService.withShippedTables(TestDatabase.POSTGRESQL), 3)) {
            JobOperations operations = JobOperations.of(instance.keeper);
            assertThat(operations
                            .pause("export", "stocktaking", Optional.empty(), false)
                            .isDone())
                    .isTrue();
            FutureTask<Boolean> call = new FutureTask<>(
                    () -> Internals.waiting(instance.leases, MINUTE).runIfFree("export", "w", MINUTE, task));
            new Thread(call, "listener").start();

            Instance.await(() -> log.stream().anyMatch(line -> line.matches(".*export is waiting.*stocktaking.*")));
            assertThat(ranOn).isEmpty();

            assertThat(operations.endPause("export").isDone()).isTrue();
            assertThat(call.get(1, TimeUnit.MINUTES)).isTrue();
            assertThat(ranOn).containsExactly("listener");
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void oneOfTheCallsThatCouldNotReachTheDatabaseRunsWhenItIsBack() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        try (Instance first = new Instance(service, 3);
                Instance second = new Instance(service, 3)) {
            assertThat(first.leases.runIfFree("bonus", "w", MINUTE, execution -> {}))
                    .isTrue();
            // A run that has begun at about the time of a call counts as the same firing.
            service.execute("UPDATE fencing_lease SET run_at = '2021-01-01 00:00:00'");
            service.execute("ALTER TABLE fencing_lease RENAME TO away");
            for (Instance instance : List.of(first, second)) {
                NamedLeases leases = Internals.standingBy(instance.leases.withMinInterval(MINUTE), MINUTE);
                assertThatThrownBy(() -> leases.runIfFree("bonus", "w", MINUTE, task))
                        .isInstanceOf(SQLException.class);
                assertThat(instance.runs).contains(new JobRun("bonus", JobRun.Outcome.FAILED, Duration.ZERO));
            }
            service.execute("ALTER TABLE away RENAME TO fencing_lease");
            Instance.await(() -> !ranOn.isEmpty());
            Thread.sleep(2500);
        }
        assertThat(ranOn).hasSize(1);
    }

    @Test
    void aStandbyRunsOnlyIfTheHolderHasNeitherSucceededNorPostponedTheJob() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        try (Instance instance = new Instance(service, 4);
                Instance closing = new Instance(service, 2)) {
            Map<String, FencingToken> holders = new HashMap<>();
            for (String name : List.of("succeeds", "postpones", "fails", "outlasts", "shutdown")) {
                holders.put(
                        name,
                        instance.leases
                                .tryAcquire(name, "holder", MINUTE)
                                .orElseThrow()
                                .token());
                NamedLeases leases = Internals.standingBy(
                        (name.equals("shutdown") ? closing : instance).leases,
                        name.equals("outlasts") ? Duration.ofNanos(1) : MINUTE);
                assertThat(leases.runIfFree(name, "w", MINUTE, execution -> ranOn.add(name)))
                        .isFalse();
            }
            closing.keeper.jobs().stop();
            instance.arbiter
                    .complete(Objects.requireNonNull(holders.get("succeeds")))
                    .orThrow();
            instance.arbiter
                    .retryLater(Objects.requireNonNull(holders.get("postpones")), MINUTE)
                    .orThrow();
            for (String name : List.of("fails", "outlasts", "shutdown")) {
                instance.arbiter
                        .release(Objects.requireNonNull(holders.get(name)))
                        .orThrow();
            }
            Instance.await(() -> !ranOn.isEmpty());
            Thread.sleep(700);
        }
        assertThat(ranOn).containsExactly("fails");
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatWaitsTakesOverOrDropsTheDuplicateOrGivesUp(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            NamedLeases once = Internals.declared(instance.leases.withMinInterval(Duration.ofDays(7)), "refund");
            assertThat(instance.leases.tryAcquire("refund 1", "dead", Duration.ofMillis(500)))
                    .isPresent();
            assertThat(Internals.waiting(once, MINUTE).runIfFree("refund 1", "w", MINUTE, task))
                    .isTrue();

            List<Future<Boolean>> duplicate = new ArrayList<>();
            assertThat(once.runIfFree("refund 2", "w", MINUTE, execution -> {
                        duplicate.add(instance.threads.submit(() ->
                                Internals.waiting(once, Duration.ofHours(1)).runIfFree("refund 2", "w", MINUTE, task)));
                        assertThat(Internals.waiting(once, Duration.ofMillis(200))
                                        .runIfFree("refund 2", "w", MINUTE, task))
                                .isFalse();
                    }))
                    .isTrue();
            assertThat(duplicate.get(0).get(1, TimeUnit.MINUTES)).isFalse();
            assertThat(once.runIfFree("refund 3", "w", MINUTE, execution -> execution.fail()))
                    .isTrue();

            assertThat(instance.runs)
                    .extracting(run -> run.job() + " " + run.outcome())
                    .containsExactlyInAnyOrder(
                            "refund SUCCEEDED",
                            "refund SUCCEEDED",
                            "refund SKIPPED",
                            "refund SKIPPED",
                            "refund FAILED");
        }
        assertThat(ranOn).containsExactly(Thread.currentThread().getName());
    }
}
