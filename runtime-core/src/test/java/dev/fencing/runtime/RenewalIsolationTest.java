package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.renewal.ReservedConnection;
import java.net.URI;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A healthy job keeps its lease even if other jobs exhaust the pool, hold locks or lose their connections. */
@Timeout(120)
@Tag("slow")
class RenewalIsolationTest {

    private static final Duration LEASE = Duration.ofSeconds(3);

    /** Longer than the lease plus the one further renewal interval that a keeper waits before it cancels a job. */
    private static final Duration WORK = Duration.ofMillis(4_500);

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    void silentConnectionsTimeOutAndDelayNoOtherRenewal(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        String url = OwnWork.inOwnStatement(
                service.dataSource, connection -> connection.getMetaData().getURL());
        int port = URI.create(url.substring("jdbc:".length(), url.indexOf('?'))).getPort();
        try (Relay relay = new Relay(port);
                HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url.replace(":" + port, ":" + relay.port()));
            pool.setUsername(database.isMariaDb() ? "root" : "postgres");
            pool.setMaximumPoolSize(4);
            relay.silenceRenewals(2);
            try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(pool, JobTable.of("jobs")))) {
                runJobs(service, keeper, 6, execution -> work());
            }
            assertThat(relay.awaitAbandoned(2)).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    void handlersThatExhaustASharedPoolKeepTheirLeases(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        try (HikariDataSource pool = service.pool(4)) {
            try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(pool, JobTable.of("jobs")))) {
                runJobs(service, keeper, 4, execution -> {
                    Deadline end = Deadline.after(WORK);
                    execution.runInTransaction(
                            pool,
                            tx -> TimeUnit.NANOSECONDS.sleep(end.remaining().toNanos()));
                });
                while (pool.getHikariPoolMXBean().getActiveConnections() > 0) {
                    Thread.sleep(20); // an idle keeper returns its connection
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    void transactionsThatLockTheirJobsCancelNobody(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.execute("CREATE TABLE job_log (job_id BIGINT, FOREIGN KEY (job_id) REFERENCES jobs (id))");
        Arbiter arbiter = service.arbiter();
        EffectLog effects = service.effects(arbiter);
        try (HikariDataSource renewals = service.pool(1);
                LeaseKeeper keeper = LeaseKeeper.of(arbiter, renewals)) {
            runJobs(service, keeper, 6, execution -> {
                long job = (Long) execution.token().jobId().value();
                if (job <= 2) {
                    try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                        effects.once(connection, execution, "slow", RenewalIsolationTest::work);
                        connection.commit();
                    }
                } else if (job == 3) {
                    execution.runInTransaction(service.dataSource, tx -> {
                        Jdbc.update(tx.connection(), "INSERT INTO job_log VALUES (3)");
                        work();
                    });
                } else {
                    work();
                }
            });
        }
    }

    @Test
    void aHandlerThatStartsWhileTheLastConnectionReturnsToThePoolGetsANewReserve() throws Exception {
        ExecutorService workers = Executors.newCachedThreadPool();
        try (HikariDataSource pool = JobService.on(TestDatabase.H2).pool(4)) {
            pool.setAutoCommit(false); // so that returning a connection restores this setting, which can be intercepted
            Queue<Runnable> onReturn = new ConcurrentLinkedQueue<>();
            ReservedConnection reserved = new ReservedConnection(
                    Intercepted.of(pool, (connection, sql, call) -> {
                        if (sql.equals("setAutoCommit") && connection.getAutoCommit()) {
                            Optional.ofNullable(onReturn.poll()).ifPresent(Runnable::run);
                        }
                        return call.proceed();
                    }),
                    workers);
            reserved.prepare();
            reserved.finished();
            reserved.releaseIfIdle();

            assertThat(reserved.<Boolean>use(LEASE, 1, connection -> onReturn.add(reserved::prepare)))
                    .isTrue();

            assertThat(onReturn).isEmpty();
            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isEqualTo(1);
        } finally {
            workers.shutdownNow();
        }
    }

    @Test
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    void aPoolOfOneIsLeftToTheHandler() throws Exception {
        JobService service = JobService.on(TestDatabase.H2);
        try (HikariDataSource pool = service.pool(1);
                LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(pool, JobTable.of("jobs")))) {
            runJobs(
                    service,
                    keeper,
                    1,
                    execution -> execution.runInTransaction(pool, tx -> JobService.increment(tx, "A")));
        }
    }

    @Test
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    void aTakeoverThatHadLockedTheRowIsNoticedAfterItsCommit() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.H2);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            Claim claim = service.arbiter().claim(JobId.of(7), "w", LEASE).orElseThrow();
            assertThatThrownBy(() -> keeper.run(claim, execution -> {
                        try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                            Jdbc.update(connection, "UPDATE jobs SET lease_epoch = 2");
                            work();
                            connection.commit();
                        }
                        Thread.sleep(60_000);
                        return "not interrupted";
                    }))
                    .isInstanceOf(FencedOutException.class);
        }
    }

    @Test
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    void aHandlerThatOutlivesItsKeeperIsCancelled() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.H2);
        LeaseKeeper keeper = LeaseKeeper.of(service.arbiter());
        Claim claim =
                service.arbiter().claim(JobId.of(7), "w", Duration.ofSeconds(1)).orElseThrow();
        assertThatThrownBy(() -> keeper.run(claim, execution -> {
                    keeper.close();
                    Thread.sleep(60_000);
                    return "not interrupted";
                }))
                .isInstanceOf(LeaseLapsedException.class);
    }

    /** Runs the jobs at once. Another worker tries to claim each job right after its work, and must fail. */
    private static void runJobs(JobService service, LeaseKeeper keeper, int jobs, NamedLeases.Task task)
            throws Exception {
        service.enqueue(LongStream.rangeClosed(1, jobs).toArray());
        List<Claim> claims = keeper.arbiter().claimDue(jobs, "w", LEASE);
        Threads.run(jobs, n -> {
            Optional<Claim> rival = keeper.run(claims.get((int) n - 1), execution -> {
                task.run(execution);
                return keeper.arbiter().claim(execution.token().jobId(), "rival", LEASE);
            });
            assertThat(rival).isEmpty();
        });
        assertThat(service.numbers("SELECT id FROM jobs WHERE status = 'done' AND lease_epoch = 1"))
                .hasSize(jobs);
    }

    private static void work() {
        try {
            Thread.sleep(WORK.toMillis());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
