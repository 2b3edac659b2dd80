package dev.fencing.runtime;

import static dev.fencing.runtime.CommitShape.ADD;
import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.fence.ConnectionFence;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.testing.TestClaims;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every commit that a job makes through the wrapper checks its claim, and nothing else changes. */
@Timeout(120)
@SuppressWarnings("NullAway.Init") // Each test calls start.
@Tag("slow")
class FencingDataSourceTest {
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final AtomicInteger untilBreak = new AtomicInteger(-1);
    private JobService service;
    private HikariDataSource pool;
    private FencingDataSource dataSource;
    private LeaseKeeper keeper;

    private void start(TestDatabase database) throws SQLException, IOException {
        service = JobService.withShippedTables(database);
        service.stock("A", 0);
        Thread test = Thread.currentThread();
        pool = new HikariDataSource();
        pool.setMaximumPoolSize(5);
        pool.setMinimumIdle(0);
        pool.setDataSource(Intercepted.of(service.dataSource, (connection, sql, call) -> {
            if (Thread.currentThread() != test) {
                return call.proceed();
            }
            sent.add(sql);
            breakIfDue(connection);
            Object result = call.proceed();
            breakIfDue(connection);
            return result;
        }));
        dataSource = FencingDataSource.of(pool);
        // The arbiter gets the wrapper too, as it does in Spring.
        keeper = LeaseKeeper.of(Arbiter.of(dataSource, JobTable.of("fencing_lease")));
    }

    @AfterEach
    void stop() {
        // The profile "servers" skips the other databases before they are started.
        if (keeper != null) {
            keeper.close();
            pool.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheCurrentClaimCommitsInAnyShape(TestDatabase database) throws Exception {
        start(database);
        // The second wrapper stands for a routing DataSource over wrapped pools.
        for (DataSource source : List.of(dataSource, FencingDataSource.of(plain(dataSource)))) {
            for (CommitShape shape : CommitShape.values()) {
                long before = service.quantity();
                run(() -> use(source, connection -> shape.run(connection, () -> {})));
                assertThat(service.quantity()).as("%s, current", shape).isEqualTo(before + 1);

                List<Throwable> swallowed = new ArrayList<>();
                assertThatThrownBy(() -> run(() -> swallowed.add(catchThrowable(
                                () -> use(source, connection -> shape.run(connection, this::supersede))))))
                        .as("%s, superseded", shape)
                        .isInstanceOf(FencedOutException.class);
                assertThat(swallowed).as("%s", shape).singleElement().isInstanceOf(FencedOutException.class);
                assertThat(service.quantity()).as("%s, superseded", shape).isEqualTo(before + 1);
            }
        }
    }

    @Test
    void aTransactionIsReportedAsFencedFromAJobsFirstWriteToItsEnd() throws Exception {
        start(TestDatabase.H2);
        List<Boolean> answers = new ArrayList<>();
        Jdbc.Cleanup write = () -> use(FencingDataSource.of(plain(dataSource)), connection -> {
            connection.setAutoCommit(false);
            Jdbc.execute(connection, "DELETE FROM inventory");
            answers.add(ConnectionFence.isFenced(connection));
            connection.commit();
            answers.add(ConnectionFence.isFenced(connection));
        });

        run(write::close);
        write.close();

        assertThat(answers).containsExactly(true, false, false, false);
    }

    @ParameterizedTest
    @EnumSource
    void readsAndCodeOutsideJobsSendNothingExtra(TestDatabase database) throws Exception {
        start(database);
        String read = "SELECT COUNT(*) FROM inventory WHERE sku IN ('update', 'a;b')";
        Jdbc.Cleanup reads = () -> use(dataSource, connection -> {
            Jdbc.exists(connection, read);
            connection.setAutoCommit(false);
            Jdbc.exists(connection, read);
            connection.commit();
        });
        run(() -> {
            reads.close(); // the first asks the catalogue about its functions
            sent.clear();
            reads.close();
            // RoundTripsTest shows that PostgreSQL's question shares the commit's round trip.
            sent.removeIf(sql -> sql.contains("txid_current_if_assigned"));
            assertThat(statements()).containsExactly(read, read, "commit");
        });

        sent.clear();
        add();
        assertThat(sent).containsExactly(ADD);
    }

    @ParameterizedTest
    @EnumSource
    void aTakeoverFreesTheLocksOfAWrappedTransaction(TestDatabase database) throws Exception {
        start(database);
        assertThatThrownBy(() -> run(() -> use(dataSource, connection -> {
                    connection.setAutoCommit(false);
                    Jdbc.update(connection, ADD);
                    TestClaims.of(keeper.arbiter()).supersede(token());
                    if (database != TestDatabase.H2) {
                        service.execute("UPDATE inventory SET quantity = 0");
                    }
                    assertThatThrownBy(() -> {
                                Jdbc.update(connection, ADD);
                                connection.commit();
                            })
                            .isInstanceOf(FencedOutException.class);
                    connection.rollback();
                })))
                .isInstanceOf(FencedOutException.class);

        assertThat(service.quantity()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = "H2", mode = EnumSource.Mode.EXCLUDE)
    void theOutcomeIsTrueWhereverTheConnectionBreaks(TestDatabase database) throws Exception {
        start(database);
        int position = 0;
        int unknown = 0;
        for (boolean hasBroken = true; hasBroken; position++) {
            long before = service.quantity();
            List<@Nullable Throwable> failure = new ArrayList<>();
            int at = position;
            run(() -> use(dataSource, connection -> {
                untilBreak.set(at);
                failure.add(catchThrowable(() -> Jdbc.update(connection, ADD)));
                sent.add("left " + untilBreak.getAndSet(-1));
            }));
            hasBroken = sent.removeIf(entry -> entry.startsWith("left -"));
            if (failure.get(0) instanceof OutcomeUnknownException) {
                unknown++;
            } else {
                assertThat(service.quantity() - before).as("at %d", at).isEqualTo(failure.get(0) == null ? 1 : 0);
            }
        }
        assertThat(position).isGreaterThanOrEqualTo(12);
        assertThat(unknown).isEqualTo(database == TestDatabase.POSTGRESQL ? 0 : 2);
    }

    @ParameterizedTest
    @EnumSource
    void anInnerTransactionDoesNotWaitForTheOuterOnesLockOnTheLease(TestDatabase database) throws Exception {
        start(database);
        service.execute("CREATE TABLE audit (n INT)");
        run(
                Duration.ofMillis(1500),
                () -> use(dataSource, outer -> {
                    outer.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
                    outer.setAutoCommit(false);
                    assertThat(Jdbc.exists(outer, "SELECT 1 FROM inventory")).isTrue();
                    // Wait until a renewal has been attempted. It may change nothing that could be polled.
                    assertThat(catchThrowable(() -> Thread.sleep(700))).isNull();
                    Jdbc.update(outer, ADD);
                    use(dataSource, inner -> Jdbc.update(inner, "INSERT INTO audit VALUES (1)"));
                    outer.commit();
                }));

        assertThat(service.quantity()).isOne();
        assertThat(service.number("SELECT COUNT(*) FROM audit")).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void aReadOnlyTransactionMayCallFunctionsAndAnotherDatabaseIsNotFenced(TestDatabase database) throws Exception {
        start(database);
        JobService other = JobService.withJobAndItem(TestDatabase.H2);
        assertThatThrownBy(() -> run(() -> {
                    use(dataSource, connection -> {
                        connection.setReadOnly(true);
                        connection.setAutoCommit(false);
                        assertThat(Jdbc.exists(connection, "SELECT sqrt(4)")).isTrue();
                        connection.commit();
                    });
                    supersede();
                    use(FencingDataSource.of(other.dataSource), connection -> Jdbc.update(connection, ADD));
                }))
                .isInstanceOf(FencedOutException.class);

        assertThat(other.quantity()).isEqualTo(11);
    }

    @ParameterizedTest
    @EnumSource
    void closingAConnectionRollsBackAndClearsItsSession(TestDatabase database) throws Exception {
        start(database);
        String presented = database == TestDatabase.POSTGRESQL
                ? "SELECT 1 WHERE current_setting('fencing.epoch', true) <> ''"
                : "SELECT 1 FROM inventory WHERE @fencing_epoch IS NOT NULL";
        run(() -> use(dataSource, connection -> {
            connection.setAutoCommit(false);
            Jdbc.update(connection, ADD);
            assertThat(Jdbc.exists(connection, presented)).isTrue();
        }));

        assertThat(service.quantity()).isZero();
        use(
                pool,
                first -> use(
                        pool,
                        second -> assertThat(Jdbc.exists(first, presented) || Jdbc.exists(second, presented))
                                .isFalse()));
    }

    @ParameterizedTest
    @EnumSource(names = {"MYSQL_DRIVER", "H2"})
    void aFailedBatchInAutoCommitModeKeepsItsOtherRows(TestDatabase database) throws Exception {
        start(database);
        run(() -> use(dataSource, connection -> {
            try (PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO inventory (sku, quantity) VALUES (?, 0)")) {
                for (String sku : List.of("B", "A", "C")) {
                    insert.setString(1, sku);
                    insert.addBatch();
                }
                assertThatThrownBy(insert::executeBatch).isInstanceOf(BatchUpdateException.class);
            }
        }));

        assertThat(service.number("SELECT COUNT(*) FROM inventory")).isEqualTo(3);
    }

    @Test
    void postgreSqlRunsVacuumAndFencesAFunctionThatWrites() throws Exception {
        start(TestDatabase.POSTGRESQL);
        service.execute("CREATE FUNCTION add_one() RETURNS int LANGUAGE sql AS '" + ADD + " RETURNING quantity'");
        Jdbc.Cleanup call = () -> use(dataSource, connection -> {
            try (Statement statement = connection.createStatement()) {
                statement.setFetchSize(1);
                try (ResultSet rows = statement.executeQuery("SELECT add_one() FROM generate_series(1, 3)")) {
                    assertThat(List.of(rows.next(), rows.next(), rows.next())).containsOnly(true);
                }
            }
        });
        run(() -> {
            use(dataSource, connection -> Jdbc.execute(connection, "VACUUM inventory"));
            call.close();
        });
        assertThatThrownBy(() -> run(() -> {
                    supersede();
                    call.close();
                }))
                .isInstanceOf(FencedOutException.class);

        assertThat(service.quantity()).isEqualTo(3);
    }

    @Test
    void aLibraryThatCommitsBehindItsConnectionsCommitsNothingStale() throws Exception {
        start(TestDatabase.POSTGRESQL);
        for (boolean isStale : new boolean[] {false, true}) {
            Connection real = service.dataSource.getConnection();
            real.setAutoCommit(false);
            Connection managed = (Connection) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Connection.class},
                    (proxy, method, arguments) ->
                            List.of("close", "rollback", "abort").contains(method.getName())
                                    ? null
                                    : method.invoke(real, arguments));
            Throwable failure = catchThrowable(() -> run(() -> {
                try (real) {
                    try (Connection connection = FencingDataSource.wrap(managed)) {
                        Jdbc.update(connection, ADD);
                        if (isStale) {
                            supersede();
                        }
                    }
                    real.commit();
                }
            }));
            assertThat(failure instanceof FencedOutException).isEqualTo(isStale);
            assertThat(service.quantity()).isOne();
        }
    }

    @Test
    void aCarriedTaskIsFencedWhileItsJobRuns() throws Exception {
        start(TestDatabase.H2);
        Callable<Boolean> task = () -> {
            add();
            return true;
        };
        List<Callable<Boolean>> late = new ArrayList<>();
        run(() -> {
            onOtherThread(CurrentJob.carry(task));
            late.add(CurrentJob.carry(task));
        });
        assertThatThrownBy(() -> onOtherThread(late.get(0))).hasStackTraceContaining("has ended");
        assertThatThrownBy(() -> run(() -> {
                    supersede();
                    onOtherThread(CurrentJob.carry(task));
                }))
                .isInstanceOf(FencedOutException.class);

        assertThat(service.quantity()).isOne();
        assertThat(CurrentJob.carry(task)).isSameAs(task);
    }

    @Test
    void anExecutorOfTheJobFencesTasksThatAnotherThreadGivesIt() throws Exception {
        start(TestDatabase.H2);
        Executor direct = Runnable::run;
        List<Executor> late = new ArrayList<>();
        run(() -> {
            late.add(CurrentJob.executor(direct));
            onOtherThread(() -> addOn(late.get(0)));
        });
        assertThatThrownBy(() -> onOtherThread(() -> addOn(late.get(0)))).hasStackTraceContaining("has ended");
        assertThatThrownBy(() -> run(() -> {
                    Executor inJob = CurrentJob.executor(direct);
                    supersede();
                    onOtherThread(() -> addOn(inJob));
                }))
                .isInstanceOf(FencedOutException.class);

        assertThat(service.quantity()).isOne();
        assertThat(CurrentJob.executor(direct)).isSameAs(direct);
    }

    private boolean addOn(Executor executor) throws Exception {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            add();
            return true;
        });
        executor.execute(task);
        return task.get();
    }

    @Test
    void aSupersededRunReportsThatInPlaceOfItsOwnFailureAndCanRecordIt() throws Exception {
        start(TestDatabase.H2);
        IOException own = new IOException("a duplicate key, for example");
        assertThatThrownBy(() -> run(() -> {
                    supersede();
                    throw own;
                }))
                .isInstanceOf(FencedOutException.class)
                .hasSuppressedException(own);
        assertThatThrownBy(() -> run(() -> {
                    supersede();
                    assertThatThrownBy(this::add).isInstanceOf(FencedOutException.class);
                    CurrentJob.runUnfenced(
                            () -> assertThat(catchThrowable(this::add)).isNull());
                    assertThatThrownBy(this::add).isInstanceOf(FencedOutException.class);
                }))
                .isInstanceOf(FencedOutException.class);

        assertThat(service.quantity()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void theRuntimesOwnCallsWorkInsideTheScope(TestDatabase database) throws Exception {
        start(database);
        run(() -> {
            Execution execution = CurrentJob.execution().orElseThrow();
            execution.runInTransaction(dataSource, tx -> Jdbc.update(tx.connection(), ADD));
            use(dataSource, connection -> {
                connection.setAutoCommit(false);
                Jdbc.update(connection, ADD);
                execution.complete(connection);
                assertThatThrownBy(() -> use(dataSource, inner -> Jdbc.update(inner, "DELETE FROM fencing_effect")))
                        .hasMessageContaining("would wait for the one that has ended");
                connection.commit();
            });
        });
        assertThatThrownBy(() -> run(() -> {
                    supersede();
                    NonJobWrite.inTransaction(dataSource, connection -> Jdbc.update(connection, ADD));
                }))
                .isInstanceOf(FencedOutException.class);

        assertThat(service.quantity()).isEqualTo(2);
    }

    private void run(FencingDataSource.Task<Exception> task) throws Exception {
        run(MINUTE, task);
    }

    private void run(Duration lease, FencingDataSource.Task<Exception> task) throws Exception {
        assertThat(NamedLeases.of(keeper)
                        .runIfFree("job", "w", lease, execution -> dataSource.runFenced(execution, task)))
                .isTrue();
    }

    /** Leaves the row as a successor does that has finished, and tells this worker nothing. */
    private void supersede() throws SQLException {
        service.execute("UPDATE fencing_lease SET lease_epoch = lease_epoch + 1, status = 'done'");
    }

    private void add() throws SQLException {
        use(dataSource, connection -> Jdbc.update(connection, ADD));
    }

    private static FencingToken token() {
        return CurrentJob.execution().orElseThrow().token();
    }

    private List<String> statements() {
        return sent.stream()
                .filter(sql -> !sql.equals("setAutoCommit") && !sql.equals("rollback"))
                .toList();
    }

    private void breakIfDue(Connection connection) throws SQLException {
        if (untilBreak.get() >= 0 && untilBreak.getAndDecrement() == 0) {
            connection.abort(Runnable::run);
            throw new SQLException("The connection broke.", "08006");
        }
    }

    private static DataSource plain(DataSource source) {
        return Intercepted.of(source, (connection, sql, call) -> call.proceed());
    }

    private static void onOtherThread(Callable<Boolean> task) throws Exception {
        FutureTask<Boolean> future = new FutureTask<>(task);
        new Thread(future).start();
        assertThat(future.get(1, TimeUnit.MINUTES)).isTrue();
    }

    private static void use(DataSource source, Use use) throws SQLException {
        try (Connection connection = source.getConnection()) {
            use.accept(connection);
        }
    }

    private interface Use {
        void accept(Connection connection) throws SQLException;
    }
}
