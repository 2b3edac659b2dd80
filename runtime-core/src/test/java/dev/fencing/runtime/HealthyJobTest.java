package dev.fencing.runtime;

import static dev.fencing.runtime.CommitShape.ADD;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job that is running is never taken for a paused one, however long it locks its own row. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class HealthyJobTest {
    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final int POOL_SIZE = 10;

    @Test
    void aJobThatBlocksItsRenewalsCommitsWhileOthersFillThePoolWaitingForItsRow() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        service.stock("A", 0);
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> others = new ArrayList<>();
        try (HikariDataSource pool = service.pool(POOL_SIZE);
                LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(pool, JobTable.of("fencing_lease")))) {
            NamedLeases leases = NamedLeases.of(keeper);
            NamedLeases.Task add =
                    execution -> execution.runInTransaction(pool, tx -> Jdbc.update(tx.connection(), ADD));
            leases.runIfFree(
                    "long",
                    "w",
                    LEASE,
                    execution -> execution.runInTransaction(pool, Connection.TRANSACTION_REPEATABLE_READ, tx -> {
                        Jdbc.update(tx.connection(), ADD);
                        for (int i = 0; i < 3 * POOL_SIZE; i++) {
                            String name = "waiting " + i;
                            others.add(threads.submit(() -> leases.runIfFree(name, "w", JobService.MINUTE, add)));
                        }
                        // Outlast the lease, and the second for which a takeover watches for signals.
                        Thread.sleep(LEASE.plusSeconds(3).toMillis());
                        tx.completeOnCommit();
                    }));
            for (Future<?> other : others) {
                other.get(1, TimeUnit.MINUTES);
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(service.quantity()).isEqualTo(1 + 3 * POOL_SIZE);
    }

    @Test
    void manyJobsThatLockTheirRowsShareOneRenewalConnectionWhileRivalsAskForTheirNames() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        // Renewals time out after a third of the lease, which must outlast the stalls of a busy machine.
        Duration lease = Duration.ofSeconds(6);
        CountDownLatch finish = new CountDownLatch(1);
        try (Instance busy = new Instance(service, POOL_SIZE);
                Instance rival = new Instance(service, 4)) {
            assertThat(busy.leases.runIfFree("warm", "w", lease, execution -> {}))
                    .isTrue();
            // All claims come first, because the transactions then fill the pool.
            List<Claim> claims = new ArrayList<>();
            for (int i = 0; i < 3 * POOL_SIZE; i++) {
                claims.add(busy.leases.tryAcquire("export " + i, "w", lease).orElseThrow());
            }
            List<Future<?>> jobs = new ArrayList<>();
            for (Claim claim : claims) {
                jobs.add(busy.threads.submit(() -> busy.keeper.run(
                        claim,
                        execution -> execution.inTransaction(busy.pool, Connection.TRANSACTION_REPEATABLE_READ, tx -> {
                            tx.completeOnCommit();
                            return finish.await(1, TimeUnit.MINUTES);
                        }))));
            }
            Deadline end = Deadline.after(lease.plusSeconds(3));
            for (int call = 0; !end.hasPassed(); call++) {
                assertThat(rival.leases.tryAcquire("export " + call % claims.size(), "rival", lease))
                        .isEmpty();
                Thread.sleep(20);
            }
            assertThat(service.number(
                            "SELECT COUNT(*) FROM fencing_lease WHERE status = 'claimed' AND lease_expires_at < now()"))
                    .isPositive();
            finish.countDown();
            for (Future<?> job : jobs) {
                job.get(1, TimeUnit.MINUTES);
            }
            assertThat(rival.ended).isEmpty();
        }
        assertThat(service.numbers("SELECT DISTINCT lease_epoch FROM fencing_lease"))
                .containsExactly(1L);
    }

    /** The signals are dropped, as if the worker were in a pause that is shorter than its lease. */
    @ParameterizedTest
    @EnumSource
    void aNameIsKeptWithoutSignalsAndIsNotRescued(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        DataSource silent = Intercepted.of(service.dataSource, (connection, sql, call) -> {
            if (sql.toLowerCase(Locale.ROOT).contains("sleep(")) {
                throw new SQLException("dropped");
            }
            return call.proceed();
        });
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(silent, JobTable.of("fencing_lease")));
                Instance rival = new Instance(service, 4)) {
            assertThat(NamedLeases.of(keeper)
                            .runIfFree(
                                    "long",
                                    "w",
                                    Duration.ofSeconds(3),
                                    execution -> execution.runInTransaction(service.dataSource, tx -> {
                                        execution.confirm(tx.connection());
                                        Instance.await(() -> Internals.remaining(execution)
                                                .plusSeconds(2)
                                                .isNegative());
                                        assertThat(rival.leases.tryAcquire("long", "rival", LEASE))
                                                .isEmpty();
                                        assertThat(rival.arbiter.rescue()).isZero();
                                        tx.completeOnCommit();
                                    })))
                    .isTrue();
            assertThat(rival.ended).isEmpty();
        }
        assertThat(service.number("SELECT COUNT(*) FROM fencing_lease"))
                .as("the second row is gone")
                .isOne();
    }

    @Test
    void renewalsBesideTheRowDoNotFailAJobInASerializablePool() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        HikariDataSource pool = service.pool(4);
        pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        try (Instance instance = new Instance(pool)) {
            assertThat(instance.leases.runIfFree(
                            "long",
                            "w",
                            LEASE,
                            execution -> execution.runInTransaction(pool, tx -> {
                                Jdbc.exists(tx.connection(), "SELECT COUNT(*) FROM fencing_lease");
                                Instance.await(
                                        () -> Internals.remaining(execution).isNegative());
                                tx.completeOnCommit();
                            })))
                    .isTrue();
        }
    }
}
