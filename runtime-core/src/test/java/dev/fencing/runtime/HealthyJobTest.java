package dev.fencing.runtime;

import static dev.fencing.runtime.CommitShape.ADD;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A keeper does not take a job that it is running itself for a paused one. */
@Execution(ExecutionMode.CONCURRENT)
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
}
