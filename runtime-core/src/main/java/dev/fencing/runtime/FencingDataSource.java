package dev.fencing.runtime;

import dev.fencing.runtime.internal.fence.ConnectionFence;
import dev.fencing.runtime.internal.fence.JdbcProxy;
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
 */
public final class FencingDataSource implements DataSource {
    private final DataSource pool;

    private FencingDataSource(DataSource pool) {
        this.pool = Objects.requireNonNull(pool);
    }

    /** Returns a wrapper of the pool. The caller still closes the pool. */
    public static FencingDataSource of(DataSource pool) {
        return pool instanceof FencingDataSource wrapper ? wrapper : new FencingDataSource(pool);
    }

    /** For framework integrations: wraps a connection that was borrowed from a pool, or opened, by other means. */
    public static Connection wrap(Connection connection) {
        return JdbcProxy.of(connection, Optional.empty());
    }

    /** For framework integrations: returns whether the connection comes from a wrapper, directly or through others. */
    public static boolean isWrapped(Connection connection) throws SQLException {
        return ConnectionFence.of(connection).isPresent();
    }

    /**
     * For framework integrations: returns whether the connection's open transaction will check a claim when it commits.
     * Ask after the transaction's first write, because the fence may begin only then.
     */
    public static boolean isFenced(Connection connection) throws SQLException {
        Optional<ConnectionFence> fence = ConnectionFence.of(connection);
        return fence.isPresent() && fence.get().innermost().isFenced();
    }

    /** Returns the pool, whose connections are not fenced. */
    public DataSource pool() {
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
        WriteScope scope = WriteScope.job(execution);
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
