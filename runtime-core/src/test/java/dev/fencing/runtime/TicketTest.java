package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.operations.JobOperations;
import dev.fencing.runtime.internal.store.Tick;
import dev.fencing.runtime.internal.store.Ticket;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A database that has lost a claim issues its epoch again. The ticket tells the two claims apart. */
class TicketTest {

    @ParameterizedTest
    @EnumSource
    void aLostClaimCannotTouchTheClaimThatHasItsEpoch(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            FencingToken lost = acquire(instance);
            restore(service);
            FencingToken successor = acquire(instance);
            Arbiter arbiter = instance.arbiter;

            assertThat(successor.epoch()).isEqualTo(lost.epoch());
            assertThat(successor).isNotEqualTo(lost);
            assertThat(List.of(
                            arbiter.renew(lost, MINUTE),
                            arbiter.release(lost),
                            arbiter.retryLater(lost, MINUTE),
                            arbiter.fail(lost),
                            arbiter.complete(lost)))
                    .containsOnly(new Acknowledgement.Superseded(lost, lost.epoch()));
            assertThat(arbiter.complete(successor).isAccepted()).isTrue();
            assertThat(arbiter.complete(lost))
                    .as("the successor's completion is not its own")
                    .isInstanceOf(Acknowledgement.Superseded.class);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLostClaimCommitsNothingInAnyWay(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.stock("A", 0);
        try (Instance instance = new Instance(service, 4)) {
            FencingDataSource wrapper = FencingDataSource.of(instance.pool);
            List<NamedLeases.Task> writes = List.of(
                    run -> run.runInTransaction(instance.pool, tx -> JobService.increment(tx, "A")),
                    run -> run.runInTransaction(instance.pool, tx -> {
                        JobService.increment(tx, "A");
                        tx.completeOnCommit();
                    }),
                    run -> wrapper.runFenced(run, () -> add(wrapper, Connection.TRANSACTION_NONE)),
                    run -> wrapper.runFenced(run, () -> add(wrapper, Connection.TRANSACTION_READ_COMMITTED)),
                    run -> wrapper.runFenced(run, () -> add(wrapper, Connection.TRANSACTION_SERIALIZABLE)));
            for (NamedLeases.Task write : writes) {
                AtomicReference<FencingToken> successor = new AtomicReference<>();
                assertThatThrownBy(() -> instance.leases.runIfFree("prices", "worker", MINUTE, run -> {
                            restore(service);
                            successor.set(acquire(instance));
                            write.run(run);
                        }))
                        .isInstanceOf(FencedOutException.class)
                        .hasMessageContaining("the database has lost the claim");
                Thread.interrupted();
                instance.arbiter
                        .release(Objects.requireNonNull(successor.get()))
                        .orThrow();
                assertThat(instance.leases.runIfFree("prices", "worker", MINUTE, write))
                        .isTrue();
                service.execute("DELETE FROM fencing_lease");
            }
            assertThat(service.quantity()).as("the writes of the healthy runs").isEqualTo(writes.size());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWorkerWithALongNameKeepsItsTicketInATakeover(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (Instance instance = new Instance(service, 4)) {
            String worker = "w%_".repeat(50);
            NamedLeases leases = Internals.standingBy(instance.leases, MINUTE);
            assertThat(leases.runIfFree("prices", worker, MINUTE, Execution::complete))
                    .isTrue();
            service.execute("UPDATE fencing_lease SET status = 'claimed', lease_expires_at = '2021-01-01'");

            assertThat(leases.runIfFree("prices", worker, MINUTE, Execution::complete))
                    .isTrue();
            assertThat(Internals.isDone(leases, "prices")).isTrue();
        }
    }

    @Test
    void operatorsSeeOnlyTheWorkersName() throws Exception {
        try (Instance instance = new Instance(JobService.withShippedTables(TestDatabase.H2), 4)) {
            acquire(instance);

            assertThat(JobOperations.of(instance.keeper).status(List.of("prices")))
                    .singleElement()
                    .satisfies(status -> assertThat(status.description()).startsWith("Running on worker since"));
        }
    }

    @Test
    void aColumnWithoutRoomForTheTicketIsRefused() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.H2);
        service.execute("ALTER TABLE fencing_lease ALTER COLUMN worker VARCHAR(10)");
        try (Instance instance = new Instance(service, 4)) {
            assertThatThrownBy(() -> acquire(instance))
                    .isInstanceOf(SQLDataException.class)
                    .hasMessageContaining("Widen that column to 100 characters");
        }
    }

    @Test
    void theShippedColumnHasRoomForAllNotes() {
        WorkerColumn.Owner owner = new WorkerColumn.Owner("1z141z3", "5e1f09c2", "aaaabbbbcccc");
        Instant start = Instant.parse("2037-01-01T00:00:00Z");
        WorkerColumn column = new WorkerColumn(
                "",
                Optional.of(Tick.of(owner, start)),
                Optional.of(new Ticket("k3f9a", "0c9d4", Duration.ofDays(1).toSeconds())),
                Optional.of(new WorkerColumn.Run(owner, true, true, start, 4)),
                WorkerColumn.Mark.REPORTED,
                5);

        assertThat(WorkerColumn.parse(column.text(WorkerColumn.USUAL_WIDTH))).isEqualTo(column);
        assertThat(WorkerColumn.parse(column.text(95))).isEqualTo(column.withTick(Optional.empty()));
        assertThat(WorkerColumn.parse("pid-23923@orders").text(12)).isEqualTo("...23@orders");
        assertThat(WorkerColumn.parse(column.text(50)).ticket()).isEqualTo(column.ticket());
    }

    private static FencingToken acquire(Instance instance) throws SQLException {
        return instance.leases
                .tryAcquire("prices", "worker", MINUTE)
                .orElseThrow()
                .token();
    }

    /** Goes back to a backup from before the first claim. */
    private static void restore(JobService service) throws SQLException {
        service.execute("DELETE FROM fencing_lease");
    }

    /** Without an isolation level, it writes in auto-commit mode. */
    private static void add(FencingDataSource wrapper, int isolation) throws SQLException {
        try (Connection connection = wrapper.getConnection()) {
            if (isolation != Connection.TRANSACTION_NONE) {
                connection.setTransactionIsolation(isolation);
                connection.setAutoCommit(false);
            }
            Jdbc.update(connection, CommitShape.ADD);
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        }
    }
}
