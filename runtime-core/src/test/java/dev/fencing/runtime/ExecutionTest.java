package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fenced-out write, a refused renewal and a lapsed lease all cancel an execution in the same way, permanently. */
class ExecutionTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(300);

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private final FencingListener recorder = new FencingListener() {
        @Override
        public void claimed(FencingToken token) {
            events.add("claimed");
        }

        @Override
        public void renewed(FencingToken token) {
            events.add("renewed");
        }

        @Override
        public void refused(Acknowledgement answer) {
            events.add("refused");
        }

        @Override
        public void fencedOut(WriteOutcome.FencedOut outcome) {
            events.add("fenced out by " + outcome.storedEpoch());
        }

        @Override
        public void cancelled(ExecutionCancelledException reason) {
            events.add("cancelled: " + reason.getClass().getSimpleName());
        }

        @Override
        public void paused(Duration pause) {
            events.add("paused");
        }
    };

    @ParameterizedTest
    @EnumSource
    void aHandlerWritesAndCompletesInOneTransaction(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            String result = keeper.run(
                    service.claim(7),
                    execution -> service.inTransaction(connection -> {
                        set(execution, 5).execute(connection).orThrow();
                        execution.complete(connection);
                        return "written";
                    }));
            assertThat(result).isEqualTo("written");
        }
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(5);
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource
    void returningCompletesTheJobAndThrowingDoesNot(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(1, 2);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            assertThat(keeper.<String>run(service.claim(1), execution -> "done"))
                    .isEqualTo("done");
            Claim second = service.claim(2);
            assertThatThrownBy(() -> keeper.run(second, execution -> {
                        throw new java.io.IOException("carrier is down");
                    }))
                    .isInstanceOf(java.io.IOException.class);
            assertThat(service.arbiter().retryLater(second.token(), MINUTE).isAccepted())
                    .isTrue();
            assertThatThrownBy(() -> keeper.run(second, execution -> "again"))
                    .hasMessageContaining("has already been executed. A retry needs a new claim");
        }
        assertThat(service.text("SELECT status FROM jobs WHERE id = 1")).isEqualTo("done");
        assertThat(service.text("SELECT status FROM jobs WHERE id = 2")).isEqualTo("pending");
    }

    @ParameterizedTest
    @EnumSource
    void aFencedOutWriteCancelsTheExecution(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        Arbiter arbiter = service.arbiter().withListener(recorder);
        service.enqueue(7);
        service.stock("A", 10);
        Claim stale = service.claimAndLapse(7);
        service.set(service.claim(7).token(), 5).orThrow();
        List<Throwable> failures = new ArrayList<>();
        AtomicBoolean cleaned = new AtomicBoolean();
        Throwable thrown;
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            thrown = catchThrowable(() -> keeper.run(stale, execution -> {
                execution.onCancel(() -> cleaned.set(true));
                failures.add(catchThrowable(() -> swallow(set(execution, 99).execute(service.dataSource))));
                assertThat(Thread.currentThread().isInterrupted()).isTrue();
                failures.add(catchThrowable(() -> swallow(set(execution, 99).execute(service.dataSource))));
                failures.add(catchThrowable(execution::throwIfCancelled));
                failures.add(catchThrowable(execution::complete));
                failures.add(catchThrowable(() -> service.inTransaction(connection -> {
                    execution.retryLater(connection, MINUTE);
                    return execution;
                })));
                assertThat(execution.isCancelled()).isTrue();
                return "looks done";
            }));
        }
        assertThat(thrown)
                .isInstanceOfSatisfying(
                        FencedOutException.class,
                        e -> assertThat(e.storedEpoch()).hasValue(2));
        assertThat(failures).hasSize(5).allSatisfy(each -> assertThat(each).isSameAs(thrown));
        assertThat(cleaned).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        assertThat(events).containsExactly("fenced out by 2", "cancelled: FencedOutException");
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(5);
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("claimed");
    }

    private static void swallow(WriteOutcome outcome) {
        assertThat(outcome).isNotNull();
    }

    @ParameterizedTest
    @EnumSource
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    void aRefusedRenewalInterruptsTheHandlerAndCancelsTheExecution(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        Arbiter arbiter = service.arbiter().withListener(recorder);
        service.enqueue(7);
        Claim stale = arbiter.claim(JobId.of(7), "a", Duration.ofSeconds(3)).orElseThrow();
        service.lapse(7);
        FencingToken current = service.claim(7).token();
        List<Throwable> failures = new ArrayList<>();
        Throwable thrown;
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            thrown = catchThrowable(() -> keeper.run(stale, execution -> {
                failures.add(catchThrowable(() -> Thread.sleep(20_000)));
                failures.add(catchThrowable(execution::complete));
                throw new IllegalStateException("sleep was broken off");
            }));
        }
        assertThat(thrown).isInstanceOf(FencedOutException.class).hasMessageContaining("was taken over by epoch 2");
        assertThat(thrown.getSuppressed()).hasSize(1);
        assertThat(failures.get(0)).isInstanceOf(InterruptedException.class);
        assertThat(failures.get(1)).isSameAs(thrown);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        assertThat(events).containsExactly("claimed", "refused", "cancelled: FencedOutException");
        assertThat(service.arbiter().complete(current).isAccepted()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    void theLeaseIsRenewedForAsLongAsTheHandlerRuns(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        Arbiter arbiter = service.arbiter().withListener(recorder);
        service.enqueue(7);
        Duration lease = Duration.ofSeconds(2);
        Claim claim = arbiter.claim(JobId.of(7), "a", lease).orElseThrow();
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            keeper.run(claim, execution -> {
                Thread.sleep(2_400);
                assertThat(execution.isCancelled()).isFalse();
                assertThat(arbiter.claim(JobId.of(7), "b", lease)).isEmpty();
                return "done";
            });
        }
        assertThat(events).contains("renewed").doesNotContain("refused");
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    @Test
    void afterAPauseTheClaimIsVerifiedBeforeTheHandlerContinues() throws Exception {
        JobService service = JobService.on(TestDatabase.H2);
        Arbiter arbiter = service.arbiter().withListener(recorder);
        service.enqueue(1, 2);
        Claim kept = arbiter.claim(JobId.of(1), "a", SHORT).orElseThrow();
        Claim lost = arbiter.claim(JobId.of(2), "a", SHORT).orElseThrow();
        Thread.sleep(SHORT.toMillis() + 50); // simulates a process that was paused before it could renew
        FencingToken successor =
                arbiter.claim(JobId.of(2), "b", MINUTE).orElseThrow().token();
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            assertThat(keeper.<Boolean>run(kept, execution -> {
                        execution.throwIfCancelled();
                        return Internals.remaining(execution).isNegative();
                    }))
                    .as("nobody took the job, and the renewal said so")
                    .isFalse();
            assertThatThrownBy(() -> keeper.run(lost, execution -> {
                        execution.throwIfCancelled();
                        return "went on";
                    }))
                    .isInstanceOf(FencedOutException.class)
                    .hasMessageContaining("was taken over by epoch 2");
        }
        assertThat(arbiter.complete(successor).isAccepted()).isTrue();
    }

    @Test
    void aRenewalThatIsSlowerThanTheLeaseCancelsTheExecution() throws Exception {
        JobService service = JobService.on(TestDatabase.H2);
        SlowDataSource slow = new SlowDataSource(service.dataSource);
        Arbiter arbiter = Arbiter.of(slow, JobTable.of("jobs")).withListener(recorder);
        service.enqueue(7);
        Claim claim = arbiter.claim(JobId.of(7), "a", SHORT).orElseThrow();
        slow.delay = Duration.ofMillis(600);
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            Throwable thrown = catchThrowable(() -> keeper.run(claim, execution -> {
                Thread.sleep(2_000);
                return "went on";
            }));
            assertThat(thrown).isInstanceOf(LeaseLapsedException.class);
            Thread.sleep(800);
        }
        assertThat(events).contains("cancelled: LeaseLapsedException");
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("claimed");
    }

    @Test
    void aLapseDuringADatabaseOutageIsNotReportedAsFencedOut() throws Exception {
        JobService service = JobService.on(TestDatabase.H2);
        SlowDataSource slow = new SlowDataSource(service.dataSource);
        Arbiter arbiter = Arbiter.of(slow, JobTable.of("jobs")).withListener(recorder);
        service.enqueue(7);
        Claim claim = arbiter.claim(JobId.of(7), "a", SHORT).orElseThrow();
        slow.isDown = true;
        List<Throwable> failures = new ArrayList<>();
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            assertThatThrownBy(() -> keeper.run(claim, execution -> {
                        failures.add(catchThrowable(() -> Thread.sleep(10_000)));
                        return "went on";
                    }))
                    .isInstanceOf(LeaseLapsedException.class)
                    .hasMessageContaining("renewal failed: the database is away")
                    .hasRootCauseMessage("the database is away");
        }
        assertThat(failures.get(0)).isInstanceOf(InterruptedException.class);
        assertThat(events).containsExactly("claimed", "cancelled: LeaseLapsedException");
    }

    @ParameterizedTest
    @EnumSource
    void anAbortedTransactionIsRetriedUnderTheSameClaim(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            keeper.run(service.claim(7), execution -> {
                try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                    set(execution, 4).execute(connection).orThrow();
                    execution.complete(connection);
                    connection.rollback();
                    set(execution, 5).execute(connection).orThrow();
                    execution.complete(connection);
                    connection.commit();
                }
                return "done";
            });
        }
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(5);
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    private static BoundStatement set(Execution execution, int quantity) {
        return JobService.SET.bind(execution).set("quantity", quantity).set("sku", "A");
    }

    /** A database that answers late, or not at all. */
    private static final class SlowDataSource implements DataSource {
        private final DataSource delegate;
        volatile Duration delay = Duration.ZERO;
        volatile boolean isDown;

        SlowDataSource(DataSource delegate) {
            this.delegate = delegate;
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (isDown) {
                throw new SQLException("the database is away");
            }
            try {
                Thread.sleep(delay.toMillis());
            } catch (InterruptedException e) {
                throw new SQLException("interrupted", e);
            }
            return delegate.getConnection();
        }

        @Override
        public Connection getConnection(String username, String password) throws SQLException {
            return getConnection();
        }

        @Override
        public PrintWriter getLogWriter() throws SQLException {
            return delegate.getLogWriter();
        }

        @Override
        public void setLogWriter(PrintWriter out) throws SQLException {
            delegate.setLogWriter(out);
        }

        @Override
        public void setLoginTimeout(int seconds) throws SQLException {
            delegate.setLoginTimeout(seconds);
        }

        @Override
        public int getLoginTimeout() throws SQLException {
            return delegate.getLoginTimeout();
        }

        @Override
        public Logger getParentLogger() {
            return Logger.getGlobal();
        }

        @Override
        public <T> T unwrap(Class<T> type) throws SQLException {
            return delegate.unwrap(type);
        }

        @Override
        public boolean isWrapperFor(Class<?> type) throws SQLException {
            return delegate.isWrapperFor(type);
        }
    }
}
