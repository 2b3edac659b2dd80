package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.operations.JobOperations;
import dev.fencing.runtime.internal.operations.JobStatus;
import dev.fencing.runtime.internal.operations.JobStatus.State;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class JobOperationsTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Optional<Instant> FURTHER_NOTICE = Optional.empty();

    private final List<FencingToken> runs = new CopyOnWriteArrayList<>();
    private final NamedLeases.Task task = execution -> runs.add(execution.token());

    @ParameterizedTest
    @EnumSource
    void aStoppedRunIsFencedOutAndNoCallThatStandsByRepeatsIt(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            JobOperations jobs = JobOperations.of(instance.keeper);
            FencingToken stale = instance.leases
                    .tryAcquire("bonus", "web-1", HOUR)
                    .orElseThrow()
                    .token();
            assertThat(Internals.standingBy(instance.leases, HOUR).runIfFree("bonus", "w", MINUTE, task))
                    .isFalse();
            assertThat(status(jobs).description()).startsWith("Running on web-1 since 20");

            assertThat(jobs.stop("bonus").isDone()).isTrue();

            assertThat(instance.arbiter.renew(stale, HOUR)).isInstanceOf(Acknowledgement.Superseded.class);
            Thread.sleep(1200);
            assertThat(runs).isEmpty();
            assertThat(status(jobs).state()).isEqualTo(State.STOPPED);
            assertThat(service.text("SELECT worker FROM fencing_lease"))
                    .as("what keeps a worker of 0.4.0 from resuming it")
                    .isEqualTo("web-1 (stopped) (attempt 5)");
            assertThat(instance.leases.runIfFree("bonus", "w", MINUTE, task)).isTrue();
            assertThat(jobs.stop("bonus").message()).contains("no run to stop");
            assertThat(status(jobs).state()).isEqualTo(State.SUCCEEDED);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    void aStopFailsWhileASessionCannotBeEnded(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance old = new Instance(service, 2);
                LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease"))
                        .withSessionTermination(false))) {
            old.keeper.close();
            JobOperations jobs = JobOperations.of(keeper);
            FencingToken token =
                    old.leases.tryAcquire("bonus", "old", HOUR).orElseThrow().token();
            try (Connection batch = service.dataSource.getConnection()) {
                long session = Sessions.of(old.arbiter.dialect())
                        .markSession(batch, ClaimMark.of(old.arbiter.schema(), token))
                        .orElseThrow()
                        .session();
                assertThat(status(jobs).state()).isEqualTo(State.RUNNING);

                JobOperations.Result result = jobs.stop("bonus");

                assertThat(result.isDone()).isFalse();
                assertThat(result.message()).contains("can still commit", "session " + session);
                assertThat(status(jobs).state()).isEqualTo(State.BLOCKED);
            }
            Instance.await(() -> status(jobs).state() != State.BLOCKED);
            assertThat(jobs.stop("bonus").isDone()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPauseKeepsCallsAwayAndLeavesTheIntervalAsItWas(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            JobOperations jobs = JobOperations.of(instance.keeper);
            NamedLeases leases = Internals.standingBy(instance.leases.withMinInterval(HOUR), HOUR);
            String reason = "it's {now} #0000000a [run:c:a:b:c:0]";
            assertThat(jobs.pause("bonus", reason, FURTHER_NOTICE, false).message())
                    .contains("check its name");
            assertThat(status(jobs).description()).isEqualTo("Paused until further notice: " + reason);
            assertThat(leases.runIfFree("bonus", "w", MINUTE, task)).isFalse();
            assertThat(Internals.runNow(leases, "bonus", "w", MINUTE, task)).isFalse();
            assertThat(Internals.isDone(leases, "bonus"))
                    .as("a listener must not drop its message")
                    .isFalse();
            assertThat(leases.purge(Duration.ZERO)).isZero();

            assertThat(jobs.endPause("bonus").isDone()).isTrue();
            assertThat(status(jobs).state()).isEqualTo(State.IDLE);
            assertThat(leases.runIfFree("bonus", "w", MINUTE, task)).isTrue();
            String interval = service.text("SELECT run_at FROM fencing_lease");

            assertThat(jobs.pause("bonus", "first", FURTHER_NOTICE, false).isDone())
                    .isTrue();
            assertThat(jobs.pause("bonus", "second", Optional.of(Instant.now().plus(Duration.ofDays(2))), false)
                            .isDone())
                    .isTrue();
            assertThat(status(jobs).description()).matches("Paused until 20.*Z: second");
            assertThat(jobs.endPause("bonus").isDone()).isTrue();
            assertThat(status(jobs).state()).isEqualTo(State.WAITING);
            assertThat(service.text("SELECT run_at FROM fencing_lease")).isEqualTo(interval);
            assertThat(runs).hasSize(1);

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> jobs.pause("bonus", "x".repeat(74), FURTHER_NOTICE, false))
                    .withMessageContaining("73 characters");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> jobs.pause("bonus", "past", Optional.of(Instant.EPOCH), false));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRunningJobIsPausedOnlyWithAStopAndThePauseEndsByItself(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            JobOperations jobs = JobOperations.of(instance.keeper);
            FencingToken token = instance.leases
                    .tryAcquire("bonus", "web-1", HOUR)
                    .orElseThrow()
                    .token();
            if (database == TestDatabase.POSTGRESQL) {
                assertThat(jobs.pause("bonus", "wrong rates", FURTHER_NOTICE, false)
                                .isDone())
                        .isFalse();
                assertThat(instance.arbiter.renew(token, HOUR).isAccepted()).isTrue();
            }

            assertThat(jobs.pause("bonus", "wrong rates", FURTHER_NOTICE, true).isDone())
                    .isTrue();

            assertThat(instance.arbiter.renew(token, HOUR).isAccepted()).isFalse();
            assertThat(instance.leases.runIfFree("bonus", "w", MINUTE, task)).isFalse();
            assertThat(jobs.stop("bonus").isDone()).isTrue();
            assertThat(status(jobs).state()).isEqualTo(State.PAUSED);
            assertThat(jobs.pause("bonus", "soon", Optional.of(Instant.now().plusSeconds(2)), false)
                            .isDone())
                    .isTrue();
            Instance.await(() -> instance.leases.runIfFree("bonus", "w", MINUTE, task));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRunByAnOperatorNeitherObeysNorExtendsTheInterval(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            NamedLeases daily = instance.leases.withMinInterval(Duration.ofHours(12));
            assertThat(Internals.runNow(daily, "bonus", "w", MINUTE, task)).isTrue();
            assertThat(instance.leases.withMinInterval(Duration.ofSeconds(4)).runIfFree("bonus", "w", MINUTE, task))
                    .isTrue();

            assertThat(Internals.runNow(daily, "bonus", "w", MINUTE, execution -> {
                        assertThat(Internals.runNow(daily, "bonus", "w", MINUTE, task))
                                .isFalse();
                        task.run(execution);
                    }))
                    .isTrue();

            Instance.await(() -> daily.runIfFree("bonus", "w", MINUTE, task));
            assertThat(runs).hasSize(4);
        }
    }

    @ParameterizedTest
    @EnumSource
    void namesArePagedAndTheOpenOnesAreFound(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            JobOperations jobs = JobOperations.of(instance.keeper);
            for (String name : List.of("a", "b", "c")) {
                assertThat(instance.leases.runIfFree(name, "w", MINUTE, task)).isTrue();
            }
            assertThat(instance.leases.runIfFree("d", "w", MINUTE, execution -> execution.fail()))
                    .isTrue();
            service.execute(
                    "INSERT INTO fencing_lease (id, status, run_at) VALUES ('!fencing:purged', 'done', CURRENT_TIMESTAMP)");

            assertThat(jobs.names("", 2)).containsExactly("a", "b");
            assertThat(jobs.names("b", 5)).containsExactly("c", "d");
            assertThat(jobs.openNames(5)).containsExactly("d");
            assertThat(jobs.status(List.of("d", "e")))
                    .extracting(JobStatus::state)
                    .containsExactly(State.UNFINISHED, State.NEVER_RUN);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aStopAndAPauseNeedNoConnectionOfAFullPool(TestDatabase database) throws Exception {
        try (Instance instance = new Instance(JobService.withShippedTables(database), 3)) {
            JobOperations jobs = JobOperations.of(instance.keeper);
            assertThatThrownBy(() -> instance.leases.runIfFree("bonus", "w", HOUR, execution -> {
                        Connection first = instance.pool.getConnection();
                        Connection second = instance.pool.getConnection();
                        try (first;
                                second) {
                            assertThat(jobs.stop("bonus").message())
                                    .contains("commits nothing more", "caller that retries");
                            assertThat(jobs.pause("bonus", "full", FURTHER_NOTICE, true)
                                            .isDone())
                                    .isTrue();
                        }
                    }))
                    .isInstanceOf(FencedOutException.class);
            assertThat(status(jobs).state()).isEqualTo(State.PAUSED);
            assertThat(jobs.pause("bonus-#{#region}", "all", FURTHER_NOTICE, true)
                            .isDone())
                    .isFalse();
            assertThat(jobs.stop("bonus-#{#region}").message()).contains("expression");
        }
    }

    @Test
    void aLostRunOfRelease020IsTakenOverDuringTheIntervalThatItHadSet() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        service.execute(
                "INSERT INTO fencing_lease VALUES ('bonus', 'claimed', now() + INTERVAL '1 day', 1, now(), 'old')");
        try (Instance instance = new Instance(service, 4)) {
            assertThat(Internals.isDone(instance.leases, "bonus")).isFalse();
            assertThat(instance.leases.withMinInterval(HOUR).runIfFree("bonus", "w", MINUTE, task))
                    .isTrue();
        }
    }

    private static JobStatus status(JobOperations jobs) throws SQLException {
        return jobs.status(List.of("bonus")).get(0);
    }
}
