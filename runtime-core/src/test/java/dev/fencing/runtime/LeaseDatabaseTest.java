package dev.fencing.runtime;

import static dev.fencing.runtime.CommitShape.ADD;
import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.operations.JobOperations;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job's connection is fenced unless it is known to lead to another database. Its URL proves nothing. */
@Timeout(120)
@Tag("slow")
class LeaseDatabaseTest {
    private final AtomicInteger hosts = new AtomicInteger();
    private final List<String> sent = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @EnumSource
    void theLeasesOwnPoolIsFencedWhateverItsUrl(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (HikariDataSource pool = withChangingUrl(service);
                LeaseKeeper keeper = keeper(pool)) {
            assertFenced(service, keeper, FencingDataSource.of(pool));

            assertThat(keeper.renewals().routes().hasTenants()).isFalse();
            assertThat(keeper.renewals().routes().isDefaultRoute(Route.of(pool)))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anotherPoolIsFencedIfItsServerSaysThatItIsTheSameDatabase(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (HikariDataSource pool = withChangingUrl(service);
                LeaseKeeper keeper = keeper(service.dataSource)) {
            assertFenced(service, keeper, FencingDataSource.of(pool));
        }
    }

    @Test
    void eachConnectionIsAskedOnceAndOutsideTheApplicationsTransaction() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        DataSource watched = Intercepted.of(service.dataSource, (connection, sql, call) -> {
            sent.add(sql);
            return call.proceed();
        });
        try (HikariDataSource pool = new HikariDataSource();
                LeaseKeeper keeper = keeper(service.dataSource)) {
            pool.setMaximumPoolSize(1);
            pool.setDataSource(reporting(DataSource.class, watched, "jdbc:postgresql://writer/postgres"));
            FencingDataSource wrapper = FencingDataSource.of(pool);
            for (int run = 0; run < 3; run++) {
                run(keeper, wrapper, () -> {
                    try (Connection connection = wrapper.getConnection()) {
                        connection.setAutoCommit(false);
                        Jdbc.execute(connection, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");
                        connection.commit();
                    }
                });
            }
        }
        assertThat(sent).filteredOn(sql -> sql.contains("pg_is_in_recovery")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aPoolWithAnotherDefaultDatabaseIsFenced(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.stock("A", 0);
        String add = ADD.replace("UPDATE ", "UPDATE " + service.text("SELECT DATABASE()") + ".");
        FencingDataSource other = FencingDataSource.of(database.open(TestDatabase.freshSchema(), ""));
        try (LeaseKeeper keeper = keeper(service.dataSource)) {
            assertThatThrownBy(() -> run(keeper, other, () -> {
                        try (Connection connection = other.getConnection()) {
                            Jdbc.update(connection, add);
                            service.execute("UPDATE fencing_lease SET lease_epoch = lease_epoch + 1");
                            Jdbc.update(connection, add);
                        }
                    }))
                    .isInstanceOf(FencedOutException.class);
        }
        assertThat(service.quantity()).isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    void aStoppedWorkerCancelsItsSlowQuery(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        boolean isMySql = database.isMariaDb();
        service.execute("CREATE VIEW slow_report AS SELECT " + (isMySql ? "SLEEP(600)" : "CAST(pg_sleep(600) AS text)")
                + " AS n");
        String running = "SELECT COUNT(*) FROM "
                + (isMySql
                        ? "information_schema.processlist WHERE info"
                        : "pg_stat_activity WHERE state = 'active' AND query")
                + " = 'SELECT n FROM slow_report'";
        try (Instance instance = new Instance(service, 4)) {
            FencingDataSource wrapper = FencingDataSource.of(instance.pool);
            Future<Boolean> run = instance.threads.submit(() -> instance.leases.runIfFree(
                    "job",
                    "w",
                    Duration.ofSeconds(3),
                    execution -> wrapper.runFenced(execution, () -> {
                        try (Connection connection = wrapper.getConnection()) {
                            Jdbc.execute(connection, "SELECT n FROM slow_report");
                        }
                    })));
            Instance.await(() -> service.text(running).equals("1"));
            assertThat(JobOperations.of(instance.keeper).stop("job").isDone()).isTrue();
            assertThatThrownBy(run::get).hasCauseInstanceOf(ExecutionCancelledException.class);
            Instance.await(() -> service.text(running).equals("0"));
        }
    }

    @Test
    void aWriteHealsItsOutdatedPlanOnceAndWithoutASubtransaction() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        service.execute("CREATE TABLE note (id SERIAL)");
        try (HikariDataSource pool = service.pool(1);
                LeaseKeeper keeper = keeper(service.dataSource)) {
            FencingDataSource wrapper = FencingDataSource.of(pool);
            run(keeper, wrapper, () -> {
                try (Connection connection = wrapper.getConnection()) {
                    for (long id = 1; id <= 12; id++) {
                        assertThat(
                                        Jdbc.numbers(
                                                connection,
                                                "INSERT INTO note DEFAULT VALUES RETURNING *, xmin::text::bigint - txid_current()"))
                                .containsExactly(id, 0L);
                        if (id == 8) {
                            service.execute("ALTER TABLE note ADD COLUMN added INT");
                        }
                    }
                }
            });
        }
        assertThat(service.text("SELECT COUNT(*) FROM note")).isEqualTo("12");
    }

    /** A function's own outdated plan has the same error code, but the function has already run. */
    @Test
    void loggedParametersNeitherPreventTheHealingNorRepeatAFunction() throws Exception {
        JobService service = JobService.withShippedTables(TestDatabase.POSTGRESQL);
        service.execute("""
                CREATE TABLE note (text TEXT, other TEXT);
                CREATE SEQUENCE calls;
                CREATE FUNCTION failing(text) RETURNS text LANGUAGE plpgsql
                AS $$ BEGIN PERFORM nextval('calls'); EXECUTE 'EXECUTE missing -- $1 = NULL'; END $$""");
        try (HikariDataSource pool = service.pool(1);
                LeaseKeeper keeper = keeper(service.dataSource)) {
            pool.setConnectionInitSql("SET log_parameter_max_length_on_error = 20");
            FencingDataSource wrapper = FencingDataSource.of(pool);
            run(keeper, wrapper, () -> {
                try (Connection connection = wrapper.getConnection()) {
                    for (int row = 1; row <= 12; row++) {
                        Jdbc.execute(connection, "INSERT INTO note VALUES (?, ?) RETURNING *", "it's\n".repeat(9), "");
                        if (row == 8) {
                            service.execute("ALTER TABLE note ADD COLUMN added INT");
                        }
                    }
                    assertThatThrownBy(() -> Jdbc.execute(connection, "INSERT INTO note VALUES (failing(?))", "x"))
                            .hasMessageContainingAll("missing", "with parameters");
                }
            });
        }
        assertThat(service.text("SELECT COUNT(*) || ' ' || nextval('calls') FROM note"))
                .isEqualTo("12 2");
    }

    private static void assertFenced(JobService service, LeaseKeeper keeper, FencingDataSource wrapper)
            throws Exception {
        service.stock("A", 0);
        // With two connections at once, at least one is not the one that has made the claim.
        run(keeper, wrapper, () -> {
            try (Connection first = wrapper.getConnection();
                    Connection second = wrapper.getConnection()) {
                Jdbc.update(first, ADD);
                Jdbc.update(second, ADD);
            }
        });
        assertThatThrownBy(() -> run(keeper, wrapper, () -> {
                    try (Connection first = wrapper.getConnection();
                            Connection second = wrapper.getConnection()) {
                        service.execute("UPDATE fencing_lease SET lease_epoch = lease_epoch + 1, status = 'done'");
                        for (Connection connection : List.of(second, first)) {
                            assertThatThrownBy(() -> Jdbc.update(connection, ADD))
                                    .isInstanceOf(FencedOutException.class);
                            Thread.interrupted();
                        }
                    }
                }))
                .isInstanceOf(FencedOutException.class);
        assertThat(service.quantity()).isEqualTo(2);
    }

    private static LeaseKeeper keeper(DataSource pool) throws SQLException {
        return LeaseKeeper.of(Arbiter.of(pool, JobTable.of("fencing_lease")));
    }

    private static void run(LeaseKeeper keeper, FencingDataSource wrapper, FencingDataSource.Task<Exception> task)
            throws Exception {
        assertThat(NamedLeases.of(keeper).runIfFree("job", "w", MINUTE, run -> wrapper.runFenced(run, task)))
                .isTrue();
    }

    /** Each connection reports a host of its own, as if a cluster's writer kept changing. */
    private HikariDataSource withChangingUrl(JobService service) {
        HikariDataSource pool = new HikariDataSource();
        pool.setMaximumPoolSize(5);
        pool.setDataSource((DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> method.invoke(
                        reporting(DataSource.class, service.dataSource, "jdbc:x://node" + hosts.incrementAndGet()),
                        arguments)));
        return pool;
    }

    @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
    private static <T> T reporting(Class<T> type, Object target, String url) {
        return type.cast(Proxy.newProxyInstance(
                LeaseDatabaseTest.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return switch (method.getName()) {
                            case "getURL" -> url;
                            case "equals" -> proxy == arguments[0];
                            case "getConnection" -> reporting(Connection.class, method.invoke(target, arguments), url);
                            case "getMetaData" ->
                                reporting(DatabaseMetaData.class, method.invoke(target, arguments), url);
                            default -> method.invoke(target, arguments);
                        };
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }
}
