package dev.fencing.runtime;

import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static java.sql.Connection.TRANSACTION_SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Above READ COMMITTED, a fenced transaction can run for longer than the renewal interval, although a renewal would
 * change the job's row and so fail its claim check.
 */
@Timeout(120)
@org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class SnapshotIsolationTest {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final String REPEATABLE_POOL = "&options=-cdefault_transaction_isolation%3Drepeatable%5C%20read";

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, true", "POSTGRESQL, false", "MARIADB, true", "MYSQL_DRIVER, false", "H2, true"})
    void aTransactionThatOutlastsItsLeaseCommitsWhileARivalWaits(TestDatabase database, boolean completes)
            throws Exception {
        JobService service = JobService.withJobAndItem(database);
        Arbiter rival = service.arbiter();
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            Claim claim = keeper.arbiter().claim(JobId.of(7), "w", LEASE).orElseThrow();
            keeper.run(claim, execution -> {
                execution.runInTransaction(service.dataSource, TRANSACTION_SERIALIZABLE, tx -> {
                    JobService.increment(tx, "A");
                    while (!claim.remaining().isNegative()) {
                        Thread.sleep(50);
                    }
                    assertThat(rival.claim(JobId.of(7), "rival", LEASE)).isEmpty();
                    if (completes) {
                        tx.completeOnCommit();
                    }
                });
                return true;
            });
        }
        assertThat(service.quantity()).isEqualTo(11);
        assertThat(service.numbers("SELECT lease_epoch FROM jobs WHERE status = 'done'"))
                .containsExactly(1L);
    }

    @ParameterizedTest
    @EnumSource
    void theChosenLevelEndsWithTheTransaction(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        try (HikariDataSource pool = service.pool(1);
                LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            int usual = OwnWork.inOwnStatement(pool, Connection::getTransactionIsolation);
            FencedTransaction.Work<Integer, RuntimeException> level =
                    tx -> tx.connection().getTransactionIsolation();
            keeper.run(service.claim(7), execution -> {
                assertThat(execution.inTransaction(pool, TRANSACTION_SERIALIZABLE, level))
                        .isEqualTo(TRANSACTION_SERIALIZABLE);
                assertThat(execution.inTransaction(pool, level)).isEqualTo(usual);
                assertThatThrownBy(() -> execution.inTransaction(pool, 3, level))
                        .isInstanceOf(IllegalArgumentException.class);
                return true;
            });
        }
    }

    /** Another transaction changes the job's row after the snapshot is taken and before the row is locked. */
    @ParameterizedTest
    @CsvSource({"worker = 'renewed', true", "lease_epoch = 2, false"})
    void aChangeJustBeforeTheLockRestartsTheTransaction(String change, boolean isStillHeld) throws Exception {
        JobService service = JobService.on(TestDatabase.POSTGRESQL, REPEATABLE_POOL);
        service.enqueue(7);
        service.stock("A", 10);
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        FutureTask<Boolean> other = new FutureTask<>(() -> {
            try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                Jdbc.update(connection, "UPDATE jobs SET " + change);
                changed.complete(true);
                while (!Jdbc.exists(
                        connection,
                        "SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))")) {
                    Thread.sleep(10);
                }
                connection.commit();
                return true;
            }
        });
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            Claim claim = service.claim(7);
            new Thread(other).start();
            changed.get();
            ExecutionHandler<Long> job =
                    execution -> execution.inTransaction(service.dataSource, tx -> JobService.increment(tx, "A"));
            if (isStillHeld) {
                assertThat(keeper.run(claim, job)).isOne();
            } else {
                assertThatThrownBy(() -> keeper.run(claim, job)).isInstanceOf(FencedOutException.class);
            }
        }
        assertThat(other.get()).isTrue();
        assertThat(service.quantity()).isEqualTo(isStillHeld ? 11 : 10);
    }

    @Test
    void aRenewalThatWouldFailTheTransactionIsRefused() throws Exception {
        JobService service = JobService.on(TestDatabase.POSTGRESQL, REPEATABLE_POOL);
        service.enqueue(7);
        Arbiter arbiter = service.arbiter();
        FencingToken token = service.claim(7).token();

        Internals.inTransaction(
                arbiter,
                service.dataSource,
                token,
                tx -> assertThatThrownBy(() -> arbiter.renew(token, LEASE))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("above READ COMMITTED"));

        assertThat(arbiter.renew(token, LEASE).isAccepted()).isTrue();
    }

    @Test
    void aCallersTransactionOutlastsARenewalIfItConfirmsFirst() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.POSTGRESQL);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            keeper.run(keeper.arbiter().claim(JobId.of(7), "w", LEASE).orElseThrow(), execution -> {
                try (Connection connection = service.transaction(TRANSACTION_REPEATABLE_READ)) {
                    execution.confirm(connection);
                    while (ClaimState.of(execution.token()).blockedRenewal().isEmpty()) {
                        Thread.sleep(50);
                    }
                    execution.complete(connection);
                    connection.commit();
                }
                return true;
            });
        }
        assertThat(service.numbers("SELECT id FROM jobs WHERE status = 'done'")).containsExactly(7L);
    }
}
