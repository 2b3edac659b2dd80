package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.operations.JobOperations;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An expired lease is lost once another instance has seen it expired, unless an outage may be the cause. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RevocationTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** The last chance of such a lease outlasts any test. */
    private static final Duration HOUR = Duration.ofHours(1);

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void aPausedWorkerCommitsNothingOnceAnotherInstanceHasSeenItsLeaseExpired(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Instance paused = new Instance(service, 4);
                Instance other = new Instance(service, 4)) {
            Claim claim = acquire(paused, SECOND);
            Instance.await(() -> isRevoked(service));

            assertThatThrownBy(() -> increment(paused, claim))
                    .isInstanceOf(FencedOutException.class)
                    .hasMessageContaining("was revoked by another instance");
            assertThat(paused.arbiter.renew(claim.token(), MINUTE).isAccepted()).isFalse();
            assertThat(JobOperations.of(other.keeper).status(List.of("prices")))
                    .singleElement()
                    .satisfies(status -> assertThat(status.description()).contains("The last run on paused was lost"));

            increment(other, acquire(other, MINUTE));
            assertThat(service.quantity()).isOne();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void aWorkerThatIsPausedWithItsRowLockedLosesItsSessionAndThenItsLease(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Instance holder = new Instance(service, 4)) {
            Claim claim = acquire(holder, Duration.ofSeconds(5));
            // Its own instance would end the session too.
            holder.keeper.close();
            try (PausedWorker paused = PausedWorker.in(service, claim, "A", PausedWorker.AT_COMMIT);
                    Instance other = new Instance(service, 4)) {
                Instance.await(() -> isRevoked(service));

                assertThat(paused.finish()).containsInstanceOf(FencedOutException.class);
                assertThat(other.ended).hasSize(1);
            }
            assertThat(service.quantity()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void aLoneInstanceKeepsItsClaim(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Watch lone = new Watch(service)) {
            Claim claim = lone.leases.tryAcquire("prices", "paused", SECOND).orElseThrow();
            lone.awaitSearches(10);

            assertThat(lone.keeper.arbiter().renew(claim.token(), MINUTE).isAccepted())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void anInstanceRevokesALongExpiredLeaseBeforeItsFirstJob(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Instance paused = new Instance(service, 4)) {
            acquire(paused, HOUR);
            expire(service, "'2021-01-01'");

            new Watch(service).close();

            assertThat(isRevoked(service)).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void anInstanceThatStartsJustAfterAnOutageLetsTheHolderRenew(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Instance healthy = new Instance(service, 4)) {
            Claim claim = acquire(healthy, HOUR);
            expire(service, "CURRENT_TIMESTAMP - INTERVAL '10' MINUTE");
            try (Watch started = new Watch(service)) {
                started.awaitSearches(4);
            }

            increment(healthy, claim);
            assertThat(service.quantity()).isOne();
        }
    }

    /** The holder's pool reconnects later than the watch's, but within the third of a lease that the holder waits. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void aWatchThatHasMetAnOutageLetsTheHolderRenew(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Instance healthy = new Instance(service, 4);
                Watch other = new Watch(service)) {
            Claim claim = acquire(healthy, Duration.ofSeconds(18));
            other.awaitSearches(2);
            other.isDown = true;
            Instance.await(() -> isExpired(service));
            other.isDown = false;
            other.awaitSearches(4);

            assertThat(healthy.arbiter.renew(claim.token(), MINUTE).isAccepted())
                    .isTrue();
        }
    }

    /** A failover to a server with another clock has the same effect. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void aJumpOfTheDatabasesClockLetsTheHolderRenew(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Instance healthy = new Instance(service, 4);
                Watch other = new Watch(service)) {
            Claim claim = acquire(healthy, HOUR);
            other.awaitSearches(2);
            expire(service, "'2021-01-01'");
            other.awaitSearches(4);

            assertThat(healthy.arbiter.renew(claim.token(), MINUTE).isAccepted())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void aHealthyJobWhoseTransactionBlocksItsRenewalsKeepsItsLease(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Instance healthy = new Instance(service, 4);
                Watch other = new Watch(service)) {
            CompletableFuture<Boolean> mayCommit = new CompletableFuture<>();
            Future<Boolean> hasRun = healthy.threads.submit(() ->
                    healthy.leases.runIfFree("prices", "healthy", Duration.ofSeconds(3), run -> {
                        run.runInTransaction(healthy.pool, Connection.TRANSACTION_SERIALIZABLE, tx -> {
                            run.confirm(tx.connection());
                            JobService.increment(tx, "A");
                            mayCommit.get(1, TimeUnit.MINUTES);
                        });
                        other.awaitSearches(4);
                        run.runInTransaction(healthy.pool, tx -> JobService.increment(tx, "A"));
                    }));
            Instance.await(() -> isExpired(service));
            other.awaitSearches(10);
            mayCommit.complete(true);

            assertThat(hasRun.get(1, TimeUnit.MINUTES)).isTrue();
            assertThat(service.quantity()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void aLateNoteOfTheHolderDoesNotBringItsTicketBack(TestDatabase database) throws Exception {
        JobService service = withItem(database);
        try (Instance paused = new Instance(service, 4)) {
            JobId name = acquire(paused, HOUR).token().jobId();
            expire(service, "'2021-01-01'");
            var beforeRevocation = paused.keeper.names().read(name);
            new Watch(service).close();

            assertThat(paused.keeper.names().markReported(name, beforeRevocation))
                    .isFalse();
            assertThat(isRevoked(service)).isTrue();
        }
    }

    private static JobService withItem(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.stock("A", 0);
        return service;
    }

    /** Nobody renews the claim, as if its worker were paused. */
    private static Claim acquire(Instance instance, Duration lease) throws SQLException {
        return instance.leases.tryAcquire("prices", "paused", lease).orElseThrow();
    }

    private static void increment(Instance instance, Claim claim) throws Exception {
        try {
            instance.keeper.run(claim, run -> run.inTransaction(instance.pool, tx -> JobService.increment(tx, "A")));
        } finally {
            Thread.interrupted();
        }
    }

    private static void expire(JobService service, String time) throws SQLException {
        service.execute("UPDATE fencing_lease SET lease_expires_at = " + time);
    }

    private static boolean isExpired(JobService service) throws SQLException {
        return service.number("SELECT COUNT(*) FROM fencing_lease WHERE id = 'prices'"
                        + " AND lease_expires_at < CURRENT_TIMESTAMP(6)")
                == 1;
    }

    private static boolean isRevoked(JobService service) throws SQLException {
        return WorkerColumn.parse(service.text("SELECT worker FROM fencing_lease WHERE id = 'prices'"))
                .ticket()
                .isEmpty();
    }

    /** An idle instance whose searches are counted, and which can be cut off from the database. */
    private static final class Watch implements AutoCloseable {

        private final AtomicInteger searches = new AtomicInteger();
        private final LeaseKeeper keeper;
        private final NamedLeases leases;
        private volatile boolean isDown;

        Watch(JobService service) throws SQLException {
            DataSource counted = Intercepted.of(service.dataSource, (connection, sql, call) -> {
                if (isDown) {
                    throw new SQLException("The database is down.");
                }
                if (sql.contains("ORDER BY lease_expires_at DESC")) {
                    searches.incrementAndGet();
                }
                return call.proceed();
            });
            keeper = LeaseKeeper.of(Arbiter.of(counted, JobTable.of("fencing_lease")), counted);
            leases = NamedLeases.of(keeper);
        }

        void awaitSearches(int count) throws Exception {
            int end = searches.get() + count;
            Instance.await(() -> searches.get() >= end);
        }

        @Override
        public void close() {
            keeper.close();
        }
    }
}
