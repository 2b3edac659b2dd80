package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The runtime neither ends a caller's transaction nor misreports its outcome. */
@Tag("slow")
class CallerTransactionTest {

    @ParameterizedTest
    @EnumSource
    void aHandlerMayCompleteThroughAnArbiter(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        service.enqueue(8);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            keeper.run(
                            service.claim(7),
                            execution -> service.inTransaction(
                                    connection -> Internals.complete(service.arbiter(), connection, execution.token())))
                    .orThrow();
            keeper.run(service.claim(8), execution -> service.arbiter().complete(execution.token()))
                    .orThrow();
        }
        assertThat(service.numbers("SELECT id FROM jobs WHERE status = 'done'")).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void aRolledBackCompletionIsReported(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            for (boolean isTakenOver : new boolean[] {false, true}) {
                assertThatThrownBy(() -> keeper.run(service.claimAndLapse(7), execution -> {
                            try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                                execution.complete(connection);
                                connection.rollback();
                            }
                            return isTakenOver ? service.claim(7) : "ignored";
                        }))
                        .hasMessageContaining(isTakenOver ? "superseded" : "was rolled back");
            }
        }
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("claimed");
    }

    @ParameterizedTest
    @EnumSource
    void aCommittedReleaseMayBeClaimedBeforeTheHandlerReturns(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            Claim next = keeper.run(service.claim(7), execution -> {
                try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                    execution.release(connection);
                    connection.commit();
                }
                return service.claim(7);
            });
            assertThat(next.token().epoch()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theCallersTransactionMayCommitAfterTheRunReturns(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                keeper.run(service.claim(7), execution -> {
                    execution.complete(connection);
                    return "open";
                });
                connection.commit();
            }
        }
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource
    void aDataSourceThatReturnsAnOpenTransactionIsRefused(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        FencingToken token = service.claim(7).token();
        try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            Jdbc.update(connection, "UPDATE inventory SET quantity = 99");
            DataSource bound = (DataSource) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {DataSource.class},
                    (proxy, method, arguments) -> connection);

            assertThatThrownBy(() -> JobService.SET
                            .bind(token)
                            .set("sku", "A")
                            .set("quantity", 5)
                            .execute(bound))
                    .hasMessageContaining("open transaction");
        }
        assertThat(service.quantity()).isEqualTo(10);
    }

    @ParameterizedTest
    @EnumSource
    void aPoolWithoutAutoCommitIsAccepted(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        try (HikariDataSource pool = service.pool(1)) {
            pool.setAutoCommit(false);
            pool.setConnectionInitSql("SELECT 1");
            Arbiter arbiter = Arbiter.of(pool, JobTable.of("jobs"));
            FencingToken token = arbiter.claimDue(1, "w", MINUTE).get(0).token();
            Internals.inTransaction(arbiter, pool, token, tx -> JobService.increment(tx, "A"));
            arbiter.complete(token).orThrow();
        }
        assertThat(service.quantity()).isEqualTo(11);
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    void aFencedOutVirtualThreadCanStillRollBack(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        Claim stale = service.claimAndLapse(7);
        service.set(service.claim(7).token(), 5).orThrow();
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                FutureTask<WriteOutcome> run = new FutureTask<>(() -> keeper.run(stale, execution -> {
                    try {
                        return JobService.SET
                                .bind(execution)
                                .set("sku", "A")
                                .set("quantity", 9)
                                .execute(connection);
                    } finally {
                        // An interrupt closes the socket only while the virtual thread waits on it, so run a slow
                        // query.
                        Jdbc.execute(connection, database.isMariaDb() ? "SELECT SLEEP(0.05)" : "SELECT pg_sleep(0.05)");
                        connection.rollback();
                    }
                }));
                Thread.startVirtualThread(run);

                assertThatThrownBy(run::get)
                        .cause()
                        .isInstanceOf(FencedOutException.class)
                        .hasNoSuppressedExceptions();
                assertThat(connection.isValid(10)).isTrue();
            }
        }
    }
}
