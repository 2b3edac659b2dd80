package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static dev.fencing.runtime.JobService.increment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fenced transaction commits if and only if its claim is current. */
class FencedTransactionTest {

    @ParameterizedTest
    @EnumSource
    void aTakeoverDuringTheWorkRollsBackInsertsUpdatesAndDeletes(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        service.stock("B", 20);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {

            for (boolean completes : new boolean[] {false, true}) {
                assertThatThrownBy(() -> keeper.run(service.claim(7), execution -> {
                            Throwable refused =
                                    catchThrowable(() -> execution.runInTransaction(service.dataSource, tx -> {
                                        Jdbc.execute(
                                                tx.connection(),
                                                "SELECT * FROM jobs"); // takes InnoDB's snapshot before the takeover
                                        increment(tx, "A");
                                        Jdbc.update(tx.connection(), "DELETE FROM inventory WHERE sku = 'B'");
                                        Jdbc.update(
                                                tx.connection(),
                                                "INSERT INTO inventory (sku, quantity) VALUES ('C', 30)");
                                        if (completes) {
                                            tx.completeOnCommit();
                                        }
                                        service.lapse(7);
                                        service.claimAndLapse(7);
                                    }));
                            assertThat(execution.cancellation()).containsSame((FencedOutException) refused);
                            return "ignored";
                        }))
                        .isInstanceOf(FencedOutException.class);
            }
        }
        assertThat(service.numbers("SELECT quantity FROM inventory ORDER BY sku"))
                .containsExactly(10L, 20L);
    }

    @ParameterizedTest
    @EnumSource
    void healthyWorkersOnOneRowAreNeverRefusedAndLoseNothing(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        service.enqueue(LongStream.range(100, 139).toArray());
        try (HikariDataSource pool = service.pool(5)) {
            Arbiter arbiter = Arbiter.of(pool, JobTable.of("jobs"));
            List<Claim> claims = arbiter.claimDue(40, "w", MINUTE);
            try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
                Threads.run(
                        40,
                        n -> keeper.run(
                                claims.get((int) n - 1),
                                execution -> execution.inTransaction(pool, tx -> {
                                    tx.completeOnCommit();
                                    return increment(tx, "A");
                                })));
            }
        }
        assertThat(service.number("SELECT COUNT(*) FROM jobs WHERE status = 'done'"))
                .isEqualTo(40);
        assertThat(service.quantity()).isEqualTo(50);
    }

    @ParameterizedTest
    @EnumSource
    void theBodyMayEndTheJobButNoLaterTransactionCommits(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        Claim claim = service.claim(7);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {

            keeper.run(
                    claim,
                    execution -> execution.inTransaction(service.dataSource, tx -> {
                        execution.retryLater(tx.connection(), MINUTE);
                        return increment(tx, "A");
                    }));
        }
        assertThatThrownBy(() -> Internals.inTransaction(
                        service.arbiter(), service.dataSource, claim.token(), tx -> increment(tx, "A")))
                .isInstanceOf(FencedOutException.class);
        assertThat(service.quantity()).isEqualTo(11);
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("pending");
    }

    @ParameterizedTest
    @EnumSource
    void theJobCannotEndOutsideAnOpenTransaction(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        Arbiter arbiter = service.arbiter();
        List<NamedLeases.Task> endings = List.of(
                Execution::complete,
                Execution::fail,
                Execution::release,
                execution -> execution.retryLater(MINUTE),
                execution -> arbiter.complete(execution.token()).orThrow(),
                execution -> execution.runInTransaction(service.dataSource, FencedTransaction::completeOnCommit),
                execution ->
                        execution.runInTransaction(service.dataSource, inner -> execution.complete(inner.connection())),
                execution -> {
                    try (Connection other = service.dataSource.getConnection()) {
                        execution.complete(other);
                    }
                });
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            keeper.run(service.claim(7), execution -> {
                for (NamedLeases.Task ending : endings) {
                    assertThatThrownBy(() -> execution.runInTransaction(service.dataSource, tx -> {
                                increment(tx, "A");
                                ending.run(execution);
                            }))
                            .isInstanceOf(IllegalStateException.class)
                            .hasMessageContaining("tx.completeOnCommit()");
                    assertThat(service.number("SELECT COUNT(*) FROM jobs WHERE status = 'claimed'"))
                            .isOne();
                }
                return execution.inTransaction(service.dataSource, tx -> increment(tx, "A"));
            });
        }
        assertThat(service.quantity()).isEqualTo(11);
        assertThat(service.text("SELECT status FROM jobs WHERE id = 7")).isEqualTo("done");
    }

    @Test
    void theClaimIsStillCheckedIfASavepointUndoesTheCompletion() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.POSTGRESQL);
        Arbiter arbiter = service.arbiter();
        assertThatThrownBy(() -> Internals.inTransaction(
                        arbiter, service.dataSource, service.claimAndLapse(7).token(), tx -> {
                            Savepoint savepoint = tx.connection().setSavepoint();
                            Internals.complete(arbiter, tx.connection(), tx.token())
                                    .orThrow();
                            tx.connection().rollback(savepoint);
                            service.claim(7);
                            return increment(tx, "A");
                        }))
                .isInstanceOf(FencedOutException.class);
        assertThat(service.quantity()).isEqualTo(10);
    }

    @ParameterizedTest
    @EnumSource
    void theBodyCannotEndTheTransactionOrKeepItsConnection(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        List<Connection> kept = new ArrayList<>();
        assertThatThrownBy(() -> Internals.inTransaction(
                        service.arbiter(), service.dataSource, service.claim(7).token(), tx -> {
                            try (Connection connection = tx.connection();
                                    Statement statement = connection.createStatement();
                                    ResultSet row = statement.executeQuery("SELECT 1")) {
                                kept.addAll(List.of(
                                        connection,
                                        connection.unwrap(Connection.class),
                                        connection.getMetaData().getConnection(),
                                        row.getStatement().getConnection()));
                            }
                            increment(tx, "A");
                            for (Connection connection : kept) {
                                assertThatThrownBy(connection::commit).hasMessageContaining("not allowed");
                                assertThatThrownBy(connection::rollback).hasMessageContaining("not allowed");
                                assertThatThrownBy(() -> connection.setAutoCommit(true))
                                        .hasMessageContaining("not allowed");
                                assertThatThrownBy(() ->
                                                connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE))
                                        .hasMessageContaining("not allowed");
                            }
                            throw new IOException("failed");
                        }))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(kept.get(0)::createStatement).hasMessageContaining("has ended");
        assertThat(service.quantity()).isEqualTo(10);
    }

    @ParameterizedTest
    @EnumSource
    void aRenewalDoesNotWaitForTheWork(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        Arbiter arbiter = service.arbiter();
        Internals.inTransaction(arbiter, service.dataSource, service.claim(7).token(), tx -> {
                    increment(tx, "A");
                    return arbiter.renew(tx.token(), MINUTE);
                })
                .orThrow();
        assertThat(service.quantity()).isEqualTo(11);
    }
}
