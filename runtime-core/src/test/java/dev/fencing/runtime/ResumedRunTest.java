package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the row keeps of a run while other workers take its name over. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ResumedRunTest {

    private static final String EXPIRE = "UPDATE fencing_lease SET lease_expires_at = '2021-01-01 00:00:00'";

    private record Start(Instant firstStart, int attempt) {}

    private final List<Start> starts = new CopyOnWriteArrayList<>();
    private final NamedLeases.Task task =
            execution -> starts.add(new Start(CurrentJob.firstStart(), CurrentJob.attempt()));

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    void aTakeoverThatASessionBlocksIsNoAttempt(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance old = new Instance(service, 2);
                LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease"))
                        .withSessionTermination(false))) {
            old.keeper.close();
            FencingToken token =
                    old.leases.tryAcquire("bonus", "old", MINUTE).orElseThrow().token();
            try (Connection batch = service.dataSource.getConnection()) {
                assertThat(Sessions.of(old.arbiter.dialect())
                                .markSession(batch, ClaimMark.of(old.arbiter.schema(), token)))
                        .isPresent();
                assertThat(Internals.standingBy(NamedLeases.of(keeper), MINUTE)
                                .runIfFree("bonus", "new", Duration.ofMillis(300), task))
                        .isFalse();
                service.execute(EXPIRE);
                Instance.await(() -> service.number("SELECT MAX(lease_epoch) FROM fencing_lease") > 6);
                assertThat(starts).isEmpty();
                assertThat(service.text("SELECT worker FROM fencing_lease WHERE id = 'bonus'"))
                        .matches("old ~\\S+");
            }
            Instance.await(() -> !starts.isEmpty());
        }
        assertThat(starts.get(0).attempt()).isEqualTo(2);
    }

    /** Except on PostgreSQL, the record of the takeover replaces the start in run_at. */
    @ParameterizedTest
    @EnumSource
    void everyAttemptHasTheFirstStart(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            NamedLeases leases = Internals.standingBy(instance.leases, MINUTE);
            assertThatThrownBy(() -> leases.runIfFree("bonus", "w", MINUTE, execution -> {
                        task.run(execution);
                        throw new IllegalStateException("down");
                    }))
                    .hasMessage("down");
            for (int attempt = 2; attempt <= 3; attempt++) {
                service.execute(
                        "UPDATE fencing_lease SET status = 'claimed', lease_expires_at = '2037-01-01 00:00:00'");
                assertThat(leases.runIfFree("bonus", "w", MINUTE, task)).isFalse();
                service.execute(EXPIRE);
                int expected = attempt;
                Instance.await(() -> starts.size() == expected && instance.runs.size() == 2 * expected - 1);
            }
        }
        Instant first = starts.get(0).firstStart();
        assertThat(starts).containsExactly(new Start(first, 1), new Start(first, 2), new Start(first, 3));
    }

    @ParameterizedTest
    @EnumSource
    void aNarrowWorkerColumnDoesNotStopAJob(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.execute("ALTER TABLE fencing_lease DROP COLUMN worker");
        service.execute("ALTER TABLE fencing_lease ADD COLUMN worker VARCHAR(16)");
        try (Instance instance = new Instance(service, 3)) {
            assertThat(Internals.standingBy(instance.leases, MINUTE).runIfFree("bonus", "worker-7", MINUTE, task))
                    .isTrue();
        }
        assertThat(service.text("SELECT worker FROM fencing_lease"))
                .as("the name gives way to the ticket")
                .matches("7 ~\\w{10}/60");
    }
}
