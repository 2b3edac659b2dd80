package dev.fencing.runtime;

import dev.fencing.runtime.internal.fence.JdbcProxy;
import dev.fencing.runtime.internal.fence.ThreadScope;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Logger;
import javax.sql.DataSource;

/**
 * Wraps a pool so that every commit on a job's thread checks the job's claim, whichever library makes it. Spring Boot
 * applications get it automatically. With plain JDBC, give it to the code that writes, in place of the pool:
 *
 * <pre>{@code
 * FencingDataSource dataSource = FencingDataSource.of(pool);
 * Cleaner cleaner = new Cleaner(dataSource);
 * leases.runIfFree("cleaner", "worker-7", lease, execution -> dataSource.runFenced(execution, cleaner::run));
 * }</pre>
 *
 * <p>It changes no transaction boundary. A statement that may write in auto-commit mode gets a transaction of its own.
 * If the claim is lost, the statement or {@code commit()} rolls back and throws {@link ExecutionCancelledException}.
 * Connections to other databases than the job table's are not fenced, and outside jobs all calls are passed on.
 * Thread-safe.
 *
 * <p>Within the lease's database, the job may switch to another schema, {@code search_path} or role.
 *
 * <p>A job may send {@code BEGIN}, {@code COMMIT} and {@code ROLLBACK} as SQL, even on connections that it borrows from
 * a pool one after another. If it returns without ending such a transaction, that is rolled back and the job throws
 * {@code IllegalStateException}. Without a pool, closing the connection rolls back.
 *
 * <p>On PostgreSQL, send {@code SET TRANSACTION}, {@code LOCK TABLE} and the {@code ROLLBACK} of a failed transaction
 * on their own, and not at the start of a script that ends the transaction. They must come first, but the wrapper sends
 * a query before such a script.
 *
 * <p>Behind PgBouncer, a write in auto-commit mode fails on a connection on which {@code setReadOnly(true)} was called.
 *
 * <p>With MariaDB's driver, a savepoint survives {@code commit()} if the transaction has done nothing else, as it does
 * without Fencing. In a job that has unwrapped an object of the driver, it does not.
 *
 * <p>On H2, a carried task waits while the job has an open transaction above READ COMMITTED.
 *
 * <p>If JTA or a framework commits inside the pool, wrap the driver instead; see {@link #wrap}.
 *
 * <p>The wrapper misses these writes:
 *
 * <ul>
 *   <li>A {@code SELECT} that writes through a view or an operator is sent without a check, and the guards refuse it.
 *       On PostgreSQL, a transaction that contains it is still checked.
 *   <li>An object that was unwrapped before the job began is not fenced.
 * </ul>
 *
 * <h2>Quarkus and Micronaut</h2>
 *
 * <p>{@code @FencedJob} needs Spring. In Quarkus and Micronaut, a job takes its lease through the runtime's API, and
 * you install the wrapper yourself: see {@link #wrap} for Quarkus, and {@link #of} for Micronaut. The examples are
 * tested on PostgreSQL, with Quarkus 3.33 and Hibernate, and with Micronaut 4.10 and Micronaut Data JDBC.
 *
 * <p>The job is the same in both frameworks, apart from the package of {@code @Scheduled}. Begin its transactions
 * inside {@code runFenced}, and do not make the scheduled method itself transactional.
 *
 * <pre>{@code
 * @Singleton
 * public class BonusJob {
 *     @Inject
 *     LeaseKeeper keeper;
 *
 *     @Inject
 *     DataSource pool;
 *
 *     @Inject
 *     Accounts accounts;
 *
 *     @Scheduled(cron = "0 0 3 * * ?")
 *     void run() throws Exception {
 *         NamedLeases.of(keeper)
 *                 .withMinInterval(Duration.ofHours(12))
 *                 .runIfFree(
 *                         "daily-bonus",
 *                         "worker-7",
 *                         Duration.ofSeconds(30),
 *                         execution -> FencingDataSource.of(pool).runFenced(execution, accounts::payBonus));
 *     }
 * }
 * }</pre>
 *
 * <p>Annotate code that writes without being a job, as in a web request, with {@code @NonJobWriter}. Without Spring,
 * only the checks read that annotation. To pass the guards, also open {@code WriteScope.nonJob()} in a
 * {@code try}-with-resources statement around the whole transaction.
 *
 * <h2>Commits that the wrapper cannot see</h2>
 *
 * <p>The wrapper cannot see the commits inside a procedure, a script, DDL, {@code LOCK TABLES} or an auto-commit batch.
 * It checks the claim before such a call, and <em>marks</em> the session, so that a successor ends it before the job
 * runs again.
 *
 * <p>No session can be marked behind a proxy such as PgBouncer, on H2, on Galera, or after the job has completed
 * itself. There, an auto-commit batch runs as one transaction, and writes through an unwrapped object are fenced only
 * if you commit them through the wrapper. On H2 and Galera, only the first commit of a procedure or script is fenced.
 *
 * <p>These calls throw {@code SQLFeatureNotSupportedException} and write nothing:
 *
 * <ul>
 *   <li>On MySQL and MariaDB, {@code ROW_COUNT()}, {@code FOUND_ROWS()} or {@code SHOW WARNINGS} directly after a job's
 *       write in auto-commit mode. Use the update count or {@code getWarnings()}, or send both statements in one
 *       transaction.
 *   <li>Where no session can be marked, {@code LOCK TABLES}, or a string that leaves a transaction open. On PostgreSQL
 *       also a string with several transactions, and a procedure that commits, even in a non-job writer. Connect to the
 *       server directly, or control the transactions through JDBC.
 * </ul>
 */
public final class FencingDataSource implements DataSource {
    private final DataSource pool;

    private FencingDataSource(DataSource pool) {
        this.pool = Objects.requireNonNull(pool);
    }

    /**
     * Returns a wrapper of the pool. The caller still closes the pool.
     *
     * <p>Micronaut's transactions use the {@code DataSource} bean, so it is enough to wrap that:
     *
     * <pre>{@code
     * @Factory
     * public class Fencing {
     *     // Runs first, so that Micronaut's transactions take their connections from the wrapper.
     *     @Singleton
     *     @Order(Ordered.HIGHEST_PRECEDENCE)
     *     static class PoolWrapper implements BeanCreatedEventListener<DataSource> {
     *         @Override
     *         public DataSource onCreated(BeanCreatedEvent<DataSource> event) {
     *             return FencingDataSource.of(event.getBean());
     *         }
     *     }
     *
     *     @Singleton
     *     @Bean(preDestroy = "close")
     *     LeaseKeeper keeper(DataSource dataSource) throws SQLException {
     *         DataSource pool = DelegatingDataSource.unwrapDataSource(dataSource);
     *         return LeaseKeeper.of(Arbiter.of(pool, JobTable.of("fencing_lease")));
     *     }
     * }
     * }</pre>
     */
    public static FencingDataSource of(DataSource pool) {
        return pool instanceof FencingDataSource wrapper ? wrapper : new FencingDataSource(pool);
    }

    /**
     * Wraps a connection that was borrowed from a pool, or opened, by other means.
     *
     * <p><b>In Quarkus, wrap the driver, not the pool.</b> Hibernate takes its connections from Quarkus's pool itself,
     * and JTA commits them there. A wrapper around the pool sees none of that, so a stale worker would commit, and
     * enforcing guards would refuse a healthy one.
     *
     * <pre>{@code
     * public class FencingDriver extends org.postgresql.Driver {
     *     @Override
     *     public Connection connect(String url, Properties properties) throws SQLException {
     *         Connection connection = super.connect(url, properties);
     *         return connection == null ? null : FencingDataSource.wrap(connection);
     *     }
     * }
     * }</pre>
     *
     * <p>Name that driver in {@code application.properties}, and add a second pool for the leases, which joins no
     * transaction:
     *
     * <pre>{@code
     * quarkus.datasource.jdbc.driver=bank.FencingDriver
     * quarkus.datasource.leases.db-kind=postgresql
     * quarkus.datasource.leases.jdbc.url=${quarkus.datasource.jdbc.url}
     * quarkus.datasource.leases.username=${quarkus.datasource.username}
     * quarkus.datasource.leases.password=${quarkus.datasource.password}
     * quarkus.datasource.leases.jdbc.transactions=disabled
     * }</pre>
     *
     * <p>Finally, tell the wrapper when a connection returns to the pool, and create the keeper that renews the leases:
     *
     * <pre>{@code
     * @Singleton
     * public class Fencing implements AgroalPoolInterceptor {
     *     // Lets Fencing clear the session before other code borrows it.
     *     @Override
     *     public void onConnectionReturn(Connection connection) {
     *         try {
     *             // The pool's own connection does not pass this call on.
     *             connection.getMetaData().getConnection().endRequest();
     *         } catch (SQLException e) {
     *             throw new IllegalStateException(e);
     *         }
     *     }
     *
     *     @Produces
     *     @Singleton
     *     static LeaseKeeper keeper(@DataSource("leases") AgroalDataSource pool) throws SQLException {
     *         return LeaseKeeper.of(Arbiter.of(pool, JobTable.of("fencing_lease")));
     *     }
     * }
     * }</pre>
     *
     * <p>An XA data source ({@code jdbc.transactions=xa}) and the reactive clients do not use the driver's
     * {@code connect} method, and are <b>not fenced</b>.
     */
    public static Connection wrap(Connection connection) {
        return JdbcProxy.of(connection, Optional.empty());
    }

    /** Returns the pool, whose connections are not fenced. */
    DataSource pool() {
        return pool;
    }

    /**
     * Runs the task on this thread as part of the execution. Meanwhile each of the thread's commits through a wrapper
     * succeeds only if the claim is still current.
     *
     * @throws ExecutionCancelledException if the claim was lost, even if the task caught that
     */
    public <X extends Exception> void runFenced(Execution execution, Task<X> task) throws SQLException, X {
        execution.throwIfCancelled();
        ThreadScope scope = ThreadScope.job(execution.newRunningJob());
        try (scope) {
            task.run();
        } catch (Exception failure) {
            execution.cancelIfSuperseded(failure);
            throw failure;
        }
        if (execution.cancellation().isPresent()) {
            throw execution.cancellation().get();
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        return JdbcProxy.of(pool.getConnection(), Optional.of(pool));
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return JdbcProxy.of(pool.getConnection(user, password), Optional.of(pool));
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        if (type.isInstance(this)) {
            return type.cast(this);
        }
        return type.isInstance(pool) ? type.cast(pool) : pool.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(this) || type.isInstance(pool) || pool.isWrapperFor(type);
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        return pool.getLogWriter();
    }

    @Override
    public void setLogWriter(PrintWriter writer) throws SQLException {
        pool.setLogWriter(writer);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return pool.getLoginTimeout();
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        pool.setLoginTimeout(seconds);
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return pool.getParentLogger();
    }

    /**
     * Job code that uses the wrapper.
     *
     * @param <X> a checked exception that it throws besides {@link SQLException}
     */
    @FunctionalInterface
    public interface Task<X extends Exception> {
        /** Does the work. The thread is interrupted if the claim is lost. */
        void run() throws SQLException, X;
    }
}
