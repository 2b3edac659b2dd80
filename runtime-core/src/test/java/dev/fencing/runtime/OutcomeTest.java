package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whichever JDBC call the connection breaks at, the outcome that the caller gets matches what was committed. */
@Timeout(300)
@Tag("slow")
class OutcomeTest {

    enum Form {
        COMPLETING,
        CONTINUING,
        RELEASING,
        NAMED_LEASE
    }

    enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        FENCED_OUT,
        UNKNOWN;

        static Outcome by(@Nullable Throwable failure) {
            if (failure == null) {
                return COMMITTED;
            }
            assertThat(failure).isInstanceOfAny(SQLException.class, FencedOutException.class);
            if (failure instanceof OutcomeUnknownException) {
                return UNKNOWN;
            }
            return failure instanceof FencedOutException ? FENCED_OUT : ROLLED_BACK;
        }
    }

    static Stream<Arguments> cases() {
        return Stream.of(TestDatabase.values())
                .flatMap(database -> Stream.of(Form.values()).map(form -> Arguments.of(database, form)));
    }

    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @MethodSource("cases")
    void theConnectionBreaksBeforeAndAfterEachCall(TestDatabase database, Form form) throws Exception {
        JobService direct = JobService.withShippedTables(database);
        JobService service = direct.pooled();
        service.stock("A", 0);
        Arbiter arbiter = Arbiter.of(service.dataSource, JobTable.of("fencing_lease"));
        List<String> unknown = new ArrayList<>();
        int cases = 0;
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            for (boolean isTakenOver : new boolean[] {false, true}) {
                for (int position = 0; ; position++) {
                    String name = "job " + cases;
                    Claim claim = acquire(keeper, form, name).get(0);
                    Break cut = new Break(position, () -> {
                        if (isTakenOver) {
                            service.execute(
                                    "UPDATE fencing_lease SET lease_expires_at = run_at WHERE status = 'claimed'");
                            acquire(keeper, form, name);
                        }
                    });
                    long before = service.quantity();

                    Outcome outcome = Outcome.by(catchThrowable(() -> Internals.inTransaction(
                            arbiter, cut.in(direct.dataSource), claim.token(), tx -> work(arbiter, form, tx))));

                    if (cut.where.isEmpty()) {
                        assertThat(outcome).isEqualTo(Outcome.COMMITTED);
                        cases++;
                        break;
                    }
                    if (outcome == Outcome.UNKNOWN) {
                        unknown.add(cut.where + (isTakenOver ? ", taken over" : ""));
                    } else {
                        assertThat(service.quantity() - before)
                                .as(cut.where)
                                .isEqualTo(outcome == Outcome.COMMITTED ? 1 : 0);
                    }
                    if (cut.where.contains("inventory")) {
                        assertThat(outcome).isEqualTo(isTakenOver ? Outcome.FENCED_OUT : Outcome.ROLLED_BACK);
                    }
                    cases++;
                }
            }
        }
        assertThat(cases).isGreaterThanOrEqualTo(26);
        assertThat(unknown).containsExactlyElementsOf(expectedUnknown(database, form));
    }

    private static List<String> expectedUnknown(TestDatabase database, Form form) {
        if (database == TestDatabase.POSTGRESQL) {
            return List.of();
        }
        return switch (form) {
            case COMPLETING -> List.of();
            case NAMED_LEASE -> List.of("after commit, taken over");
            case RELEASING -> List.of("before commit, taken over", "after commit, taken over");
            case CONTINUING ->
                List.of("before commit", "after commit", "before commit, taken over", "after commit, taken over");
        };
    }

    @ParameterizedTest
    @org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
    @EnumSource
    void aCompletionWhoseAnswerIsLostIsAccepted(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        for (int position = 0; position < 2; position++) {
            service.enqueue(position);
            FencingToken token = service.claim(position).token();
            AtomicBoolean isArmed = new AtomicBoolean();
            Break cut = new Break(position, () -> {});
            Arbiter arbiter = Arbiter.of(
                    Intercepted.of(
                            service.dataSource,
                            (connection, sql, call) ->
                                    isArmed.get() ? cut.around(connection, sql, call) : call.proceed()),
                    JobTable.of("jobs"));
            isArmed.set(true);

            assertThat(arbiter.complete(token).isAccepted()).isTrue();
            assertThat(cut.where).contains("UPDATE jobs");
        }
        assertThat(service.numbers("SELECT id FROM jobs WHERE status = 'done'")).hasSize(2);
    }

    @Test
    void anUnknownOutcomeIsNotReplacedByTheCancellationOrRetried() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.H2);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            Break afterCommit = new Break(9, () -> {
                service.lapse(7);
                service.claim(7);
            });
            assertThatThrownBy(() -> keeper.run(service.claim(7), execution -> {
                        try {
                            return execution.inTransaction(
                                    afterCommit.in(service.dataSource),
                                    tx -> work(keeper.arbiter(), Form.CONTINUING, tx));
                        } finally {
                            assertThatThrownBy(execution::complete).isInstanceOf(FencedOutException.class);
                        }
                    }))
                    .isInstanceOf(OutcomeUnknownException.class)
                    .isNotInstanceOf(SQLTransactionRollbackException.class);
            assertThat(afterCommit.where).isEqualTo("after commit");
        }
        assertThat(service.quantity()).isEqualTo(11);
    }

    @Test
    void aCommitThatTheServerRefusesKeepsItsOwnException() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.POSTGRESQL);
        service.execute("CREATE TABLE once (n INT UNIQUE DEFERRABLE INITIALLY DEFERRED)");
        assertThatThrownBy(() -> Internals.inTransaction(
                        service.arbiter(),
                        service.dataSource,
                        service.claim(7).token(),
                        tx -> Jdbc.update(tx.connection(), "INSERT INTO once VALUES (1), (1)")))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23505"));
    }

    private static long work(Arbiter arbiter, Form form, FencedTransaction tx) throws SQLException {
        if (form == Form.RELEASING) {
            Internals.release(arbiter, tx.connection(), tx.token()).orThrow();
        } else if (form != Form.CONTINUING) {
            tx.completeOnCommit();
        }
        return Jdbc.update(tx.connection(), "UPDATE inventory SET quantity = quantity + 1");
    }

    private static List<Claim> acquire(LeaseKeeper keeper, Form form, String name) throws SQLException {
        return (form == Form.NAMED_LEASE
                        ? NamedLeases.of(keeper).tryAcquire(name, "w", MINUTE)
                        : keeper.arbiter().claimOrCreate(JobId.of(name), "w", MINUTE))
                .stream().toList();
    }

    /** Breaks the connection at one position: before the first call, after it, before the second, and so on. */
    private static final class Break implements Intercepted.Interceptor {
        private final AtomicInteger untilBreak;
        private final Jdbc.Cleanup meanwhile;
        String where = "";

        Break(int position, Jdbc.Cleanup meanwhile) {
            this.untilBreak = new AtomicInteger(position);
            this.meanwhile = meanwhile;
        }

        DataSource in(DataSource dataSource) {
            return Intercepted.of(dataSource, this);
        }

        @Override
        public @Nullable Object around(Connection connection, String sql, Intercepted.Call call) throws Exception {
            breakIfDue(connection, "before " + sql);
            Object result = call.proceed();
            breakIfDue(connection, "after " + sql);
            return result;
        }

        private void breakIfDue(Connection connection, String position) throws SQLException {
            if (untilBreak.getAndDecrement() == 0) {
                where = position;
                connection.abort(Runnable::run);
                connection.close(); // H2 ignores abort
                meanwhile.close();
                throw new SQLException("The connection broke " + position, "08006");
            }
        }
    }
}
