package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.operations.EpochReset;
import java.io.IOException;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A name has one holder at a time, and its epoch never restarts. */
@Timeout(120)
@Tag("slow")
class NamedLeasesTest {

    @ParameterizedTest
    @EnumSource
    void aNameIsFreeAgainHoweverItsRunEnded(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")))) {
            NamedLeases leases = NamedLeases.of(keeper);
            List<NamedLeases.Task> endings = List.of(
                    execution -> {},
                    Execution::fail,
                    Execution::release,
                    execution -> execution.runInTransaction(service.dataSource, FencedTransaction::completeOnCommit));
            for (NamedLeases.Task ending : endings) {
                assertThat(leases.runIfFree("report", "w", MINUTE, ending)).isTrue();
            }
            assertThatThrownBy(() -> leases.runIfFree("report", "w", MINUTE, execution -> {
                        throw new IOException("failed");
                    }))
                    .isInstanceOf(IOException.class);

            Claim sixth = leases.tryAcquire("report", "w", MINUTE).orElseThrow();
            assertThat(sixth.token().epoch()).isEqualTo(6);
            keeper.arbiter().retryLater(sixth.token(), MINUTE).orThrow();
            assertThat(leases.tryAcquire("report", "w", MINUTE)).isEmpty();
            assertThat(leases.tryAcquire("Report", "w", MINUTE)).isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyASuccessfulRunStartsTheMinimumInterval(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")))) {
            NamedLeases plain = NamedLeases.of(keeper);
            NamedLeases leases = plain.withMinInterval(Duration.ofHours(1));
            assertThatThrownBy(() -> leases.runIfFree("bonus", "w", MINUTE, execution -> {
                        throw new IOException("failed");
                    }))
                    .isInstanceOf(IOException.class);
            assertThat(Internals.isDone(leases, "bonus")).isFalse();

            assertThatThrownBy(() -> leases.runIfFree("bonus", "paused", MINUTE, execution -> {
                        service.execute("UPDATE fencing_lease SET lease_expires_at = '2001-01-01 00:00:00'");
                        assertThat(leases.runIfFree(
                                        "bonus",
                                        "next",
                                        MINUTE,
                                        next -> next.runInTransaction(
                                                service.dataSource, FencedTransaction::completeOnCommit)))
                                .isTrue();
                    }))
                    .isInstanceOf(FencedOutException.class);

            assertThat(leases.runIfFree("bonus", "w", MINUTE, execution -> {})).isFalse();
            assertThat(plain.tryAcquire("bonus", "w", MINUTE)).isEmpty();
            assertThat(Internals.isDone(leases, "bonus")).isTrue();
            assertThat(service.number("SELECT lease_epoch FROM fencing_lease")).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRunThatEndsInAnyOtherWayLeavesTheNameFree(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        Arbiter arbiter = Arbiter.of(service.dataSource, JobTable.of("fencing_lease"));
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            NamedLeases leases = NamedLeases.of(keeper).withMinInterval(Duration.ofDays(7));
            assertThat(leases.runIfFree("refund", "w", MINUTE, Execution::fail)).isTrue();
            assertThat(leases.runIfFree("refund", "w", MINUTE, Execution::release))
                    .isTrue();
            assertThatThrownBy(() -> leases.runIfFree("refund", "w", MINUTE, execution -> {
                        service.execute("UPDATE fencing_lease SET lease_expires_at = '2001-01-01 00:00:00'");
                        assertThat(arbiter.rescue()).isOne();
                    }))
                    .isInstanceOf(FencedOutException.class);
            assertThatThrownBy(() -> leases.runIfFree(
                            "refund",
                            "w",
                            MINUTE,
                            execution ->
                                    assertThat(EpochReset.of(arbiter).runAll()).isPositive()))
                    .isInstanceOf(FencedOutException.class);

            assertThat(leases.runIfFree("refund", "w", MINUTE, execution -> {})).isTrue();
            assertThat(leases.runIfFree("refund", "w", MINUTE, execution -> {})).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRunWritesTheLeaseTwiceUnderAKnownOrANewName(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        List<String> sent = new CopyOnWriteArrayList<>();
        Thread caller = Thread.currentThread();
        DataSource recorded = Intercepted.of(service.dataSource, (connection, sql, call) -> {
            if (Thread.currentThread() == caller) {
                sent.add(sql);
            }
            return call.proceed();
        });
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(recorded, JobTable.of("fencing_lease")))) {
            NamedLeases leases = NamedLeases.of(keeper).withMinInterval(Duration.ofNanos(1000));
            for (int run = 0; run < 2; run++) {
                sent.clear();
                assertThat(leases.runIfFree("report", "w", MINUTE, execution -> {}))
                        .isTrue();
            }
            assertThat(sent).filteredOn(sql -> sql.contains("fencing_lease")).hasSize(2);
            sent.clear();
            assertThat(leases.runIfFree("new", "w", MINUTE, execution -> {})).isTrue();
        }
        // Except on PostgreSQL, a read comes first.
        assertThat(sent)
                .filteredOn(sql -> sql.contains("fencing_lease"))
                .hasSize(database == TestDatabase.POSTGRESQL ? 2 : 3);
    }

    @ParameterizedTest
    @EnumSource
    void aNameThatCannotBeStoredIsRefusedAndLineBreaksAreNotPrinted(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")))) {
            NamedLeases leases = NamedLeases.of(keeper);
            for (String name : List.of("x".repeat(201), "x".repeat(200) + " ")) {
                assertThatThrownBy(() -> leases.tryAcquire(name, "w", MINUTE))
                        .hasMessageContaining("has 201 characters and does not fit into fencing_lease.id");
            }
            assertThatThrownBy(() -> leases.tryAcquire("a\ud83d", "w", MINUTE)).hasMessageContaining("surrogate");

            assertThat(leases.tryAcquire("a\nb", "w", MINUTE)
                            .orElseThrow()
                            .token()
                            .toString())
                    .startsWith("job a\\u000ab at");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theMinimumIntervalCountsFromTheStart(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")))) {
            NamedLeases leases = NamedLeases.of(keeper).withMinInterval(Duration.ofMillis(200));

            assertThat(leases.runIfFree("bonus", "w", MINUTE, execution -> Thread.sleep(250)))
                    .isTrue();
            assertThat(leases.runIfFree("bonus", "w", MINUTE, execution -> {})).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void oneContenderWinsAndIsFencedOutAfterItsLeaseExpires(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")))) {
            NamedLeases leases = NamedLeases.of(keeper);
            List<Claim> winners = new CopyOnWriteArrayList<>();
            Threads.run(4, n -> leases.tryAcquire("leader", "w" + n, MINUTE).ifPresent(winners::add));
            assertThat(winners).hasSize(1);
            FencingToken first = winners.get(0).token();
            service.execute("UPDATE fencing_lease SET lease_expires_at = run_at");
            try (Connection holder = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                keeper.arbiter().confirm(holder, first).orThrow();
                assertThat(leases.runIfFree("leader", "next", MINUTE, execution -> {}))
                        .as("without waiting for the lock")
                        .isFalse();
                holder.commit();
            }

            assertThat(leases.tryAcquire("leader", "next", MINUTE)).isPresent();
            assertThat(keeper.arbiter().release(first)).isEqualTo(new Acknowledgement.Superseded(first, 2));
        }
    }

    @ParameterizedTest
    @EnumSource
    void rowsOfASharedCounterNeedLeasesFromThatCounter(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.execute("CREATE TABLE report (id INT PRIMARY KEY, writer_epoch BIGINT NOT NULL)");
        service.execute("INSERT INTO report VALUES (1, 0)");
        FencedStatement stamp = FencedStatement.update(
                "UPDATE report SET writer_epoch = :epoch WHERE id = 1 AND writer_epoch < :epoch",
                FencedRows.of("report").sharedCounter("job_epoch").where("id = 1"));
        NamedLeases.Task write =
                execution -> stamp.bind(execution).execute(service.dataSource).orThrow();
        JobTable shared =
                JobTable.newBuilder("fencing_lease").sharedCounter("job_epoch").build();

        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")))) {
            assertThatThrownBy(() -> NamedLeases.of(keeper).runIfFree("own", "w", MINUTE, write))
                    .hasMessageContaining(".sharedCounter(\"job_epoch\")");
        }
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, shared))) {
            assertThat(NamedLeases.of(keeper).runIfFree("shared", "w", MINUTE, write))
                    .isTrue();
        }
        assertThat(service.number("SELECT writer_epoch FROM report")).isPositive();
    }
}
