package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.jdbc.H2;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * At every isolation level, a stale write that waits for a newer one is either fenced out or aborted by the database.
 * It is never applied, and an abort is never reported as fenced out.
 */
@Tag("slow")
class IsolationTest {

    private static final List<Integer> LEVELS = List.of(
            Connection.TRANSACTION_READ_UNCOMMITTED,
            Connection.TRANSACTION_READ_COMMITTED,
            Connection.TRANSACTION_REPEATABLE_READ,
            Connection.TRANSACTION_SERIALIZABLE);

    /** The ways to write or check a fenced row. A stale claim must be rejected in each. */
    enum Write {
        UPDATE {
            @Override
            WriteOutcome run(TestDatabase database, Connection connection, FencingToken token) throws SQLException {
                return write(connection, token, 99);
            }
        },
        DELETE {
            @Override
            WriteOutcome run(TestDatabase database, Connection connection, FencingToken token) throws SQLException {
                return JobService.DELETE.bind(token).set("sku", "A").execute(connection);
            }
        },
        UPSERT {
            @Override
            WriteOutcome run(TestDatabase database, Connection connection, FencingToken token) throws SQLException {
                return JobService.upsert(database)
                        .bind(token)
                        .set("sku", "A")
                        .set("quantity", 99)
                        .execute(connection);
            }
        },
        BULK {
            @Override
            WriteOutcome run(TestDatabase database, Connection connection, FencingToken token) throws SQLException {
                return FencedStatement.bulk(
                                "UPDATE inventory SET quantity = 99, writer_epoch = :epoch"
                                        + " WHERE sku <= :sku AND writer_epoch <= :epoch",
                                FencedRows.of("inventory")
                                        .ofOneJob()
                                        .reentrant()
                                        .where("sku <= :sku"))
                        .bind(token)
                        .set("sku", "A")
                        .expect(1)
                        .execute(connection);
            }
        },
        BATCH {
            @Override
            WriteOutcome run(TestDatabase database, Connection connection, FencingToken token) throws SQLException {
                return JobService.SET
                        .batch(token)
                        .add(Map.of("quantity", 99, "sku", "A"))
                        .execute(connection)
                        .get(0);
            }
        };

        abstract WriteOutcome run(TestDatabase database, Connection connection, FencingToken token) throws SQLException;
    }

    static Stream<Arguments> everyLevel() {
        return Stream.of(TestDatabase.values())
                .flatMap(database -> LEVELS.stream().map(level -> Arguments.of(database, level)));
    }

    static Stream<Arguments> everyWriteAtEveryLevel() {
        return Stream.of(Write.values())
                .flatMap(write -> everyLevel().map(at -> Arguments.of(write, at.get()[0], at.get()[1])));
    }

    @ParameterizedTest
    @MethodSource("everyWriteAtEveryLevel")
    void aStaleWriteThatWaitedForANewerOneIsNotApplied(Write write, TestDatabase database, int level) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        boolean wasAborted;
        try (Connection newer = service.transaction(level);
                Connection older = service.transaction(level)) {
            takeSnapshot(older);
            write(newer, current, 5).orThrow();
            CompletableFuture<WriteOutcome> late = CompletableFuture.supplyAsync(
                    () -> unchecked(() -> write.run(database, older, stale)), Thread.ofPlatform()::start);
            waitUntilBlocked(late);
            newer.commit();
            wasAborted = assertFencedOutOrAborted(late);
            older.rollback();
        }
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(5);
        boolean mayAbort = level > Connection.TRANSACTION_READ_COMMITTED;
        assertThat(wasAborted && !mayAbort).as("gave up below REPEATABLE READ").isFalse();
        if (database == TestDatabase.POSTGRESQL) {
            assertThat(wasAborted).isEqualTo(mayAbort);
        }
        assertThat(service.set(stale, 99)).isInstanceOf(WriteOutcome.FencedOut.class);
    }

    private static boolean assertFencedOutOrAborted(CompletableFuture<WriteOutcome> late) throws Exception {
        try {
            assertThat(late.get(20, TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(
                            WriteOutcome.FencedOut.class,
                            out -> assertThat(out.storedEpoch()).isEqualTo(2));
            return false;
        } catch (ExecutionException e) {
            assertThat(e)
                    .cause()
                    .cause()
                    .isInstanceOf(SQLTransactionRollbackException.class)
                    .hasMessageStartingWith("the database aborted the transaction; run it again under the same claim");
            return true;
        }
    }

    /** The stale worker's transaction takes its snapshot before the job is claimed again, and must still be refused. */
    @ParameterizedTest
    @MethodSource("everyLevel")
    void aStaleInsertOrCompletionIsRefusedDespiteAnOldSnapshot(TestDatabase database, int level) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        FencingToken stale = service.claimAndLapse(7).token();
        FencedStatement insert = JobService.insert(database);
        try (Connection older = service.transaction(level)) {
            takeSnapshot(older);
            assertThat(service.claim(7).token().epoch()).isEqualTo(2);
            assertThat(assertFencedOutOrAborted(CompletableFuture.supplyAsync(
                            () -> unchecked(
                                    () -> insert.bind(stale).set("sku", "A").execute(older)),
                            Thread.ofPlatform()::start)))
                    .isIn(false, level > Connection.TRANSACTION_READ_COMMITTED);
            older.rollback();
            takeSnapshot(older);
            try {
                assertThat(Internals.complete(service.arbiter(), older, stale))
                        .isEqualTo(new Acknowledgement.Superseded(stale, 2));
            } catch (SQLTransactionRollbackException e) {
                assertThat(level).isGreaterThan(Connection.TRANSACTION_READ_COMMITTED);
            }
            older.rollback();
        }
        assertThat(service.number("SELECT COUNT(*) FROM inventory")).isZero();
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("claimed");
    }

    /** The isolation level is set as the session's default, so that the arbiter's own transactions use it. */
    @ParameterizedTest
    @MethodSource("everyLevel")
    void atMostOneOfManyConcurrentClaimsGetsTheJob(TestDatabase database, int level) throws Exception {
        JobService service = JobService.on(database, defaultIsolation(database, level));
        service.enqueue(7);
        List<CompletableFuture<List<Claim>>> claims = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            boolean byId = i % 2 == 0;
            claims.add(CompletableFuture.supplyAsync(() -> claimed(service, byId), Thread.ofPlatform()::start));
        }
        List<Claim> got = new ArrayList<>();
        for (CompletableFuture<List<Claim>> claim : claims) {
            got.addAll(claim.get(30, TimeUnit.SECONDS));
        }
        assertThat(got).hasSizeLessThanOrEqualTo(1);
        assertThat(service.number("SELECT lease_epoch FROM jobs")).isEqualTo(got.size());
    }

    private static List<Claim> claimed(JobService service, boolean byId) {
        return unchecked(() -> {
            try {
                Arbiter arbiter = service.arbiter();
                return byId
                        ? arbiter.claim(JobId.of(7), "a", JobService.MINUTE).stream()
                                .toList()
                        : arbiter.claimDue(1, "b", JobService.MINUTE);
            } catch (SQLTransactionRollbackException unknown) {
                return List.of();
            }
        });
    }

    private static String defaultIsolation(TestDatabase database, int level) {
        String name = switch (level) {
            case Connection.TRANSACTION_READ_UNCOMMITTED -> "READ UNCOMMITTED";
            case Connection.TRANSACTION_READ_COMMITTED -> "READ COMMITTED";
            case Connection.TRANSACTION_REPEATABLE_READ -> "REPEATABLE READ";
            default -> "SERIALIZABLE";
        };
        return switch (database) {
            case POSTGRESQL ->
                "&options=-cdefault_transaction_isolation%3D"
                        + name.toLowerCase(Locale.ROOT).replace(" ", "%5C%20");
            case MARIADB, MYSQL_DRIVER ->
                "&sessionVariables=" + (database.isRealMySql() ? "transaction" : "tx") + "_isolation='"
                        + name.replace(' ', '-') + "'";
            case H2 -> ";INIT=SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL " + name;
        };
    }

    @ParameterizedTest
    @MethodSource("everyLevel")
    void aDeadlockIsRetryableAndNotFencedOut(TestDatabase database, int level) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        service.stock("B", 10);
        FencingToken token = service.claim(7).token();
        try (Connection one = service.transaction(level);
                Connection two = service.transaction(level)) {
            write(one, token, "A").orThrow();
            write(two, token, "B").orThrow();
            CompletableFuture<WriteOutcome> first =
                    CompletableFuture.supplyAsync(() -> writeOrRollBack(one, token, "B"), Thread.ofPlatform()::start);
            CompletableFuture<WriteOutcome> second =
                    CompletableFuture.supplyAsync(() -> writeOrRollBack(two, token, "A"), Thread.ofPlatform()::start);
            List<WriteOutcome> outcomes = new ArrayList<>();
            List<Throwable> failures = new ArrayList<>();
            for (CompletableFuture<WriteOutcome> write : List.of(first, second)) {
                try {
                    outcomes.add(write.get(30, TimeUnit.SECONDS));
                } catch (ExecutionException e) {
                    failures.add(e);
                }
            }
            assertThat(failures)
                    .isNotEmpty()
                    .allSatisfy(failure ->
                            assertThat(failure).cause().cause().isInstanceOf(SQLTransactionRollbackException.class));
            assertThat(outcomes).hasOnlyElementsOfType(WriteOutcome.Applied.class);
        }
    }

    @ParameterizedTest
    @MethodSource("everyLevel")
    void aRetryAfterAnAbortGetsADefiniteOutcome(TestDatabase database, int level) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        service.set(current, 5).orThrow();
        try (Connection fresh = service.transaction(level)) {
            assertThat(write(fresh, stale, 99)).isInstanceOf(WriteOutcome.FencedOut.class);
            fresh.rollback();
        }
        assertThatThrownBy(() -> service.set(stale, 99).orThrow()).isInstanceOf(FencedOutException.class);
    }

    /** Takes the transaction's snapshot, if its isolation level has one. */
    private static void takeSnapshot(Connection connection) throws SQLException {
        Jdbc.execute(connection, "SELECT quantity FROM inventory WHERE sku = 'B'");
    }

    /** Asserts that the stale write is still waiting, as it must be until the newer write commits. */
    private static void waitUntilBlocked(CompletableFuture<?> late) throws Exception {
        Thread.sleep(150);
        assertThat(late).isNotDone();
    }

    private static WriteOutcome write(Connection connection, FencingToken token, int quantity) throws SQLException {
        return JobService.SET
                .bind(token)
                .set("quantity", quantity)
                .set("sku", "A")
                .execute(connection);
    }

    private static WriteOutcome write(Connection connection, FencingToken token, String sku) throws SQLException {
        return JobService.SET.bind(token).set("quantity", 1).set("sku", sku).execute(connection);
    }

    private static <T> T unchecked(SqlCall<T> call) {
        try {
            return call.run();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private interface SqlCall<T> {
        T run() throws SQLException;
    }

    private static WriteOutcome writeOrRollBack(Connection connection, FencingToken token, String sku) {
        return unchecked(() -> {
            try {
                WriteOutcome outcome = write(connection, token, sku);
                connection.commit();
                return outcome;
            } finally {
                connection.rollback();
            }
        });
    }
}
