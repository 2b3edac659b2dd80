package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static dev.fencing.runtime.JobService.increment;
import static dev.fencing.runtime.PausedWorker.AT_COMMIT;
import static dev.fencing.runtime.PausedWorker.IN_BODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The worker that takes a job over (the successor) ends the paused holder's database session, and no other. */
@Timeout(120)
class TakeoverTest {

    private static final Duration SHORT = Duration.ofMillis(500);
    private static final JobId JOB = JobId.of(7);

    private final Events events = new Events();

    enum ClaimMethod {
        BY_ID,
        DUE,
        RESCUE
    }

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    @interface OnServers {}

    static Stream<Arguments> takeovers() {
        return Stream.of(TestDatabase.POSTGRESQL, TestDatabase.MARIADB, TestDatabase.MYSQL_DRIVER)
                .flatMap(database -> Stream.of(ClaimMethod.values())
                        .flatMap(method -> Stream.of(
                                Arguments.of(database, method, false), Arguments.of(database, method, true))));
    }

    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @MethodSource("takeovers")
    void theSuccessorFinishesWhileTheHolderStaysPaused(TestDatabase database, ClaimMethod method, boolean isAtCommit)
            throws Exception {
        JobService service =
                JobService.on(database, database.isMariaDb() && isAtCommit ? "&useServerPrepStmts=true" : "");
        service.enqueue(7);
        service.stock("A", 10);
        JobTable jobs = method == ClaimMethod.DUE ? service.sharedCounter() : JobTable.of("jobs");
        Arbiter successor = Arbiter.of(service.dataSource, jobs).withListener(events);
        Claim stale = successor.claim(JOB, "stale", MINUTE).orElseThrow();
        service.lapse(7);
        try (PausedWorker holder = PausedWorker.in(service, stale, "A", isAtCommit ? AT_COMMIT : IN_BODY)) {
            Claim claim = await(() -> switch (method) {
                case BY_ID -> successor.claim(JOB, "w", MINUTE);
                case DUE -> successor.claimDue(1, "w", MINUTE).stream().findFirst();
                case RESCUE -> successor.rescue() == 1 ? successor.claim(JOB, "w", MINUTE) : Optional.empty();
            });
            finish(service, claim);

            assertThat(holder.finish()).containsInstanceOf(FencedOutException.class);
        }
        assertThat(service.quantity()).isEqualTo(11);
        assertThat(events.ended).extracting(BlockingSession::job).containsExactly(JOB);
        assertThat(events.blocked).isEmpty();
    }

    @OnServers
    void aHolderOfANamedLeaseLearnsOfItsRollbackAfterFurtherRuns(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.stock("A", 10);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")))) {
            NamedLeases leases = NamedLeases.of(keeper);
            Claim stale = leases.tryAcquire("report", "stale", MINUTE).orElseThrow();
            service.execute("UPDATE fencing_lease SET lease_expires_at = run_at");
            try (PausedWorker holder = PausedWorker.in(service, stale, "A", AT_COMMIT)) {
                for (int run = 0; run < 3; run++) {
                    await(() -> leases.runIfFree(
                                    "report",
                                    "w",
                                    MINUTE,
                                    execution ->
                                            execution.runInTransaction(service.dataSource, tx -> increment(tx, "A")))
                            ? Optional.of(true)
                            : Optional.empty());
                }
                assertThat(holder.finish()).containsInstanceOf(FencedOutException.class);
            }
        }
        assertThat(service.quantity()).isEqualTo(13);
    }

    @OnServers
    void everySessionOfTheClaimIsEndedButNoneOfAnotherJobOrSchema(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        JobService tenant = JobService.withJobAndItem(database);
        service.enqueue(8);
        service.stock("B", 20);
        service.stock("C", 30);
        Claim stale = service.claimAndLapse(7);
        try (PausedWorker first = PausedWorker.in(service, stale, "A", IN_BODY);
                PausedWorker second = PausedWorker.in(service, stale, "B", IN_BODY);
                PausedWorker neighbour = PausedWorker.in(service, service.claimAndLapse(8), "C", IN_BODY);
                PausedWorker sameJobInOtherSchema = PausedWorker.in(tenant, tenant.claimAndLapse(7), "A", IN_BODY)) {
            finish(
                    service,
                    service.arbiter()
                            .withListener(events)
                            .claim(JOB, "w", MINUTE)
                            .orElseThrow());

            assertThat(events.ended).hasSize(2);
            assertThat(first.finish()).containsInstanceOf(FencedOutException.class);
            assertThat(second.finish()).containsInstanceOf(FencedOutException.class);
            assertThat(neighbour.finish()).isEmpty();
            assertThat(sameJobInOtherSchema.finish()).isEmpty();
        }
    }

    /**
     * Job 8 waits for a row that the paused holder of job 7 has locked. Nobody takes job 7 over meanwhile, as happens
     * when every worker thread waits for that row.
     */
    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @CsvSource({"POSTGRESQL, false", "POSTGRESQL, true", "MARIADB, true", "MYSQL_DRIVER, false"})
    void anotherJobThatWaitsForThePausedHolderFinishes(TestDatabase database, boolean isAtCommit) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        service.enqueue(8, 9);
        Claim idle = service.claimAndLapse(9);
        try (HikariDataSource renewals = service.pool(1);
                LeaseKeeper keeper = LeaseKeeper.of(service.arbiter(), renewals);
                PausedWorker holder =
                        PausedWorker.in(service, service.claimAndLapse(7), "A", isAtCommit ? AT_COMMIT : IN_BODY)) {
            keeper.run(
                    service.claim(8),
                    execution -> execution.inTransaction(service.dataSource, tx -> increment(tx, "A")));
            service.claim(7);

            assertThat(holder.finish()).containsInstanceOf(FencedOutException.class);
        }
        assertThat(service.quantity()).isEqualTo(11);
        assertThat(service.arbiter().renew(idle.token(), MINUTE).isAccepted()).isTrue();
    }

    @OnServers
    void aRunningHolderKeepsTheJobWhileItsOwnLockBlocksItsRenewals(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database).pooled();
        service.enqueue(8);
        Arbiter rival = service.arbiter().withListener(events);
        Duration lease = Duration.ofSeconds(2);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter(), service.dataSource)) {
            Threads.run(2, n -> {
                JobId job = JobId.of(6 + n);
                keeper.run(rival.claim(job, "w", lease).orElseThrow(), execution -> {
                    execution.runInTransaction(service.dataSource, tx -> {
                        if (n == 1) {
                            execution.confirm(tx.connection());
                        } else {
                            execution.complete(tx.connection());
                        }
                        // Long enough for the lease to expire, and for the rival to end the session if the holder sent
                        // no signals.
                        for (Deadline end = Deadline.after(lease.plusMillis(1500)); !end.hasPassed(); ) {
                            assertThat(rival.claim(job, "rival", MINUTE)).isEmpty();
                            Thread.sleep(100);
                        }
                    });
                    return true;
                });
            });
        }
        assertThat(service.numbers("SELECT id FROM jobs WHERE status = 'done' AND lease_epoch = 1"))
                .hasSize(2);
        assertThat(events.ended).isEmpty();
        assertThat(events.blocked).isEmpty();
    }

    /**
     * The successor is paused just before it ends the holder's session. The holder then resumes and returns the pool's
     * only connection, which another job borrows. That job must not be affected.
     */
    @OnServers
    void aSuccessorThatWasPausedDoesNotEndThePoolsNextBorrower(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        service.enqueue(8);
        service.stock("B", 20);
        Claim next = service.claim(8);
        try (HikariDataSource pool = service.pool(1);
                PausedWorker holder = PausedWorker.in(pool, service.claimAndLapse(7), "A", IN_BODY);
                PausedWorker successor = new PausedWorker()) {
            DataSource pausing = successor.pausing(service.dataSource, TakeoverTest::endsSession);
            successor.start(() -> Arbiter.of(pausing, JobTable.of("jobs"))
                    .claim(JOB, "w", MINUTE)
                    .orElseThrow());
            holder.resume();
            // On MySQL the successor's uncommitted claim holds up the holder's check.
            if (database.isMariaDb()) {
                successor.resume();
            }
            try (PausedWorker borrower = PausedWorker.in(pool, next, "B", IN_BODY)) {
                assertThat(successor.finish()).isEmpty();
                assertThat(borrower.finish()).isEmpty();
            }
            assertThat(holder.finish()).containsInstanceOf(FencedOutException.class);
        }
        assertThat(service.numbers("SELECT quantity FROM inventory ORDER BY sku"))
                .containsExactly(10L, 21L);
    }

    /**
     * The successor is paused just before it ends the session of a holder that has locked the job's row. The holder
     * then commits, renews and begins its next transaction, which must not be ended.
     */
    @OnServers
    void aSuccessorThatWasPausedDoesNotEndAHolderThatRenewsAgain(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        Arbiter arbiter = service.arbiter();
        Claim claim = service.claimAndLapse(7);
        try (HikariDataSource pool = service.pool(1);
                PausedWorker holder = new PausedWorker();
                PausedWorker successor = new PausedWorker()) {
            holder.start(() -> Internals.inTransaction(
                    arbiter, holder.pausing(pool, AT_COMMIT), claim.token(), tx -> increment(tx, "A")));
            // Skip the statement that limits idle time, or the server would end the paused successor's session first.
            DataSource withoutIdleLimit = Intercepted.of(
                    service.dataSource,
                    (connection, sql, call) -> sql.matches("SET .*(idle_in|wait_timeout).*") ? false : call.proceed());
            DataSource pausing = successor.pausing(withoutIdleLimit, TakeoverTest::endsSession);
            successor.start(
                    () -> assertThat(Arbiter.of(pausing, JobTable.of("jobs")).claim(JOB, "w", MINUTE))
                            .isEmpty());

            assertThat(holder.finish()).isEmpty();
            arbiter.renew(claim.token(), MINUTE).orThrow();
            try (PausedWorker again = PausedWorker.in(pool, claim, "A", IN_BODY)) {
                assertThat(successor.finish()).isEmpty();
                assertThat(again.finish()).isEmpty();
            }
        }
        assertThat(service.quantity()).isEqualTo(12);
    }

    /** The holder rolls back while the statement that ends its session is on its way. */
    @OnServers
    void aHolderThatResumesDuringTheTakeoverDoesNotAffectTheNextBorrower(TestDatabase database) throws Exception {
        JobService direct = JobService.withJobAndItem(database);
        JobService service = direct.pooled();
        int rounds = Integer.getInteger("fencing.test.races", 15);
        List<Long> borrowed = new ArrayList<>();
        Arbiter arbiter = service.arbiter();
        Claim claim = service.claim(7);
        try (HikariDataSource pool = direct.pool(1)) {
            for (int round = 0; round < rounds; round++) {
                service.lapse(7);
                FencingToken stale = claim.token();
                long headStart = TimeUnit.MICROSECONDS.toNanos(round % 15 * 100L);
                try (PausedWorker holder = new PausedWorker()) {
                    holder.start(() -> {
                        assertThatThrownBy(() ->
                                        Internals.inTransaction(arbiter, holder.pausing(pool, IN_BODY), stale, tx -> {
                                            increment(tx, "A");
                                            throw new IllegalStateException("gives up");
                                        }))
                                .isInstanceOfAny(IllegalStateException.class, FencedOutException.class);
                        return OwnWork.inOwnTransaction(pool, next -> {
                            Jdbc.execute(next, database.isMariaDb() ? "DO SLEEP(0.01)" : "SELECT pg_sleep(0.01)");
                            return borrowed.add(stale.epoch());
                        });
                    });
                    DataSource racing = Intercepted.of(service.dataSource, (connection, sql, call) -> {
                        if (endsSession(sql)) {
                            holder.resume();
                            LockSupport.parkNanos(headStart);
                        }
                        return call.proceed();
                    });
                    claim = Arbiter.of(racing, JobTable.of("jobs"))
                            .claim(JOB, "w", MINUTE)
                            .orElseThrow();
                    assertThat(holder.finish()).isEmpty();
                }
            }
        }
        assertThat(borrowed).hasSize(rounds);
        assertThat(service.quantity()).isEqualTo(10);
    }

    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @EnumSource
    void withoutSessionTerminationALockWaitTimesOutAndIsReported(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        DataSource withShortLockTimeout = database == TestDatabase.H2
                ? Intercepted.of(service.dataSource, (connection, sql, call) -> {
                    Jdbc.execute(connection, "SET LOCK_TIMEOUT 200");
                    return call.proceed();
                })
                : service.dataSource;
        Arbiter successor = service.arbiter().withSessionTermination(database == TestDatabase.H2);
        assertWaitIsBoundedAndReported(service, successor.withListener(events), withShortLockTimeout);
    }

    @OnServers
    void anotherUsersSessionIsReported(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        DataSource other = otherUser(service);
        assertWaitIsBoundedAndReported(
                service, Arbiter.of(other, JobTable.of("jobs")).withListener(events), other);
    }

    @OnServers
    void aUserWithoutPrivilegesEndsItsOwnSessions(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        DataSource user = otherUser(service);
        Arbiter arbiter = Arbiter.of(user, JobTable.of("jobs"));
        Claim stale = arbiter.claim(JOB, "stale", MINUTE).orElseThrow();
        service.lapse(7);
        try (PausedWorker holder = PausedWorker.in(user, stale, "A", IN_BODY)) {
            Internals.inTransaction(
                    arbiter, user, arbiter.claim(JOB, "w", MINUTE).orElseThrow().token(), tx -> increment(tx, "A"));
            assertThat(holder.finish()).containsInstanceOf(FencedOutException.class);
        }
    }

    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @EnumSource
    void aRowLockedByTheApplicationsOwnTransactionIsReportedOnceAndNotEnded(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        Arbiter arbiter = service.arbiter().withListener(events);
        Claim stale = service.claimAndLapse(7);
        try (Connection own = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            Internals.complete(arbiter, own, stale.token()).orThrow();

            assertThat(arbiter.claim(JOB, "w", MINUTE)).isEmpty();
            assertThat(arbiter.claimDue(1, "w", MINUTE)).isEmpty();
            assertThat(arbiter.rescue()).isZero();
            own.commit();
        }
        assertThat(events.blocked).singleElement().satisfies(session -> {
            assertThat(session.job()).isEqualTo(JOB);
            assertThat(session.id().isPresent()).isEqualTo(!database.isMariaDb());
        });
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aWorkerThatIsPausedInsideItsClaimDoesNotKeepTheJob(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        try (PausedWorker worker = new PausedWorker()) {
            Arbiter pausing = Arbiter.of(worker.pausing(service.dataSource, AT_COMMIT), JobTable.of("jobs"));
            worker.start(() -> pausing.claimDue(1, "stale", SHORT));

            finish(service, await(() -> service.arbiter().claim(JOB, "w", MINUTE)));
            assertThat(worker.finish()).containsInstanceOf(SQLException.class);
        }
    }

    @OnServers
    void aJobThatHangsLosesItsNameAfterTheMaximumRunTime(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database).pooled();
        service.stock("A", 10);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")));
                PausedWorker hanging = new PausedWorker()) {
            NamedLeases leases = NamedLeases.of(keeper);
            DataSource pausing = hanging.pausing(service.dataSource, IN_BODY);
            hanging.start(() -> leases.withMaxRunTime(Duration.ofSeconds(2))
                    .runIfFree(
                            "report",
                            "w",
                            Duration.ofSeconds(2),
                            run -> run.runInTransaction(pausing, tx -> increment(tx, "A"))));

            finish(service, await(() -> leases.tryAcquire("report", "next", MINUTE)));
            assertThat(hanging.finish().orElseThrow())
                    .isInstanceOf(LeaseLapsedException.class)
                    .hasMessageContaining("maximum run time of 2000 ms");
            assertThatThrownBy(() -> leases.withMaxRunTime(Duration.ZERO)).hasMessageContaining("must be positive");
        }
        assertThat(service.quantity()).isEqualTo(11);
    }

    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @EnumSource
    void markingTheSessionTakesNoExtraRoundTrip(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        List<String> calls = new ArrayList<>();
        DataSource counted = Intercepted.of(service.dataSource, (connection, sql, call) -> {
            calls.add(sql);
            return call.proceed();
        });
        Internals.inTransaction(service.arbiter(), counted, service.claim(7).token(), tx -> true);

        // One call each to present the epoch, check the claim and commit. Except on PostgreSQL, a fourth withdraws the
        // epoch.
        assertThat(calls)
                .filteredOn(sql -> !sql.equals("setAutoCommit"))
                .hasSize(database == TestDatabase.POSTGRESQL ? 3 : 4);
    }

    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aPooledSessionKeepsNoLockAndNoTimeout(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        String settings = "SELECT @@wait_timeout, @@innodb_lock_wait_timeout";
        try (HikariDataSource pool = service.pool(1);
                PausedWorker stale = PausedWorker.in(service, service.claimAndLapse(7), "A", IN_BODY)) {
            List<Long> before = OwnWork.inOwnStatement(pool, connection -> Jdbc.numbers(connection, settings));
            Arbiter arbiter = Arbiter.of(pool, JobTable.of("jobs")).withSessionTermination(false);
            FencingToken token =
                    arbiter.claimDue(1, "w", Duration.ofSeconds(9)).get(0).token();
            List<Long> during =
                    Internals.inTransaction(arbiter, pool, token, tx -> Jdbc.numbers(tx.connection(), settings));
            assertThat(stale.finish()).containsInstanceOf(FencedOutException.class);
            Internals.inTransaction(arbiter, pool, token, tx -> true);

            assertThat(during).containsExactly(before.get(0), 9L);
            try (Connection connection = pool.getConnection()) {
                assertThat(Jdbc.numbers(connection, settings)).isEqualTo(before);
                assertThat(Jdbc.numbers(connection, "SELECT RELEASE_ALL_LOCKS()"))
                        .containsExactly(0L);
            }
        }
    }

    /** A paused holder's last renewal may be queued behind the lock of its own transaction. */
    @Test
    void aRenewalThatWaitedForTheRowCountsFromWhenItWasSent() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.POSTGRESQL);
        Arbiter arbiter = service.arbiter();
        FencingToken token = service.claim(7).token();
        String now = "SELECT EXTRACT(EPOCH FROM clock_timestamp()) * 1000000";
        try (Connection locker = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            FutureTask<Acknowledgement> renewal = new FutureTask<>(() -> OwnWork.inOwnStatement(
                    service.dataSource, connection -> arbiter.statements().renew(connection, token, 1, 0)));
            Jdbc.update(locker, "UPDATE jobs SET status = 'claimed'");
            new Thread(renewal).start();
            while (!Jdbc.exists(
                    locker, "SELECT 1 FROM pg_locks WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid))")) {
                Thread.sleep(10);
            }
            long beforeRelease = service.number(now);
            locker.commit();

            renewal.get().orThrow();
            assertThat(service.number("SELECT EXTRACT(EPOCH FROM lease_expires_at) * 1000000 FROM jobs"))
                    .isLessThan(beforeRelease);
        }
    }

    @Test
    void aServerThatRefusesUserLocksStillRunsFencedTransactions() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.MARIADB);
        DataSource refusing = Intercepted.of(service.dataSource, (connection, sql, call) -> {
            if (sql.contains("_LOCK(")) {
                throw new SQLException("GET_LOCK is not supported", "42000", 1235);
            }
            return call.proceed();
        });
        List<Long> presented = Internals.inTransaction(
                service.arbiter(),
                refusing,
                service.claim(7).token(),
                tx -> Jdbc.numbers(tx.connection(), "SELECT @fencing_epoch"));
        assertThat(presented).containsExactly(1L);
    }

    private void assertWaitIsBoundedAndReported(JobService service, Arbiter successor, DataSource pool)
            throws Exception {
        try (PausedWorker holder = PausedWorker.in(service, service.claimAndLapse(7), "A", IN_BODY)) {
            // The second claim finds a released job and takes nothing over. Its lock wait must time out too.
            for (int attempt = 0; attempt < 2; attempt++) {
                FencingToken token = successor
                        .claim(JOB, "w", Duration.ofSeconds(1))
                        .orElseThrow()
                        .token();
                events.blocked.clear();
                assertThatThrownBy(() -> Internals.inTransaction(successor, pool, token, tx -> increment(tx, "A")))
                        .isInstanceOf(SQLTransactionRollbackException.class);
                assertThat(events.blocked).singleElement().satisfies(session -> {
                    assertThat(session.job()).isEqualTo(JOB);
                    assertThat(session.id()).isPresent();
                });
                successor.release(token).orThrow();
            }
            assertThat(events.ended).isEmpty();
            assertThat(holder.finish()).containsInstanceOf(FencedOutException.class);
        }
    }

    private static DataSource otherUser(JobService service) throws SQLException {
        String user = "user_" + service.schema;
        if (service.database.isMariaDb()) {
            // The host is named because MariaDB's anonymous local user would be preferred to a pattern.
            service.execute("CREATE USER " + user + "@localhost");
            service.execute("GRANT SELECT, UPDATE ON " + service.schema + ".* TO " + user + "@localhost");
        } else {
            service.execute("CREATE USER " + user + "; GRANT USAGE ON SCHEMA " + service.schema + " TO " + user
                    + "; GRANT SELECT, UPDATE ON jobs, inventory TO " + user);
        }
        return service.database.open(service.schema, "&user=" + user);
    }

    private static boolean endsSession(String sql) {
        return sql.startsWith("KILL") || sql.contains("pg_terminate_backend");
    }

    private static void finish(JobService service, Claim claim) throws SQLException {
        Internals.inTransaction(
                PausedWorker.arbiterOf(claim, service.dataSource), service.dataSource, claim.token(), tx -> {
                    tx.completeOnCommit();
                    return increment(tx, "A");
                });
    }

    private static <T> T await(Callable<Optional<T>> attempt) throws Exception {
        Optional<T> result = attempt.call();
        while (result.isEmpty()) {
            Thread.sleep(50);
            result = attempt.call();
        }
        return result.get();
    }

    private static final class Events implements FencingListener {
        final List<BlockingSession> ended = new CopyOnWriteArrayList<>();
        final List<BlockingSession> blocked = new CopyOnWriteArrayList<>();

        @Override
        public void sessionEnded(BlockingSession session) {
            ended.add(session);
        }

        @Override
        public void takeoverBlocked(BlockingSession session) {
            blocked.add(session);
        }
    }
}
