package dev.fencing.runtime;

import dev.fencing.runtime.internal.fence.NonJobFlag;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Lets code that holds no claim, such as a web request, write guarded tables. Declare that code with
 * {@code @NonJobWriter}.
 *
 * <pre>{@code
 * try (NonJobWrite write = NonJobWrite.inTransaction(connection)) {
 *     rename.executeUpdate();
 * }
 * }</pre>
 *
 * <p>While it is open, guards accept inserts, deletes, and updates that leave the epoch and sequence unchanged. They
 * refuse an update that changes either. These writes are not ordered against jobs, and a job may overwrite them. It is
 * not needed without guards. Not thread-safe.
 */
public final class NonJobWrite implements AutoCloseable {

    private final NonJobFlag flag;

    private NonJobWrite(NonJobFlag flag) {
        this.flag = flag;
    }

    /**
     * Declares the writes in the caller's transaction until this is closed. Calls may be nested. Always close it: on
     * MySQL, MariaDB and H2 the declaration would outlast the transaction.
     *
     * @throws IllegalStateException if the connection is in auto-commit mode or belongs to a {@link FencedTransaction}
     * @throws UnsupportedDatabaseException if the database is not supported
     */
    @CheckReturnValue
    public static NonJobWrite inTransaction(Connection connection) throws SQLException {
        return new NonJobWrite(NonJobFlag.set(connection));
    }

    /** Runs the work as a non-job write in a transaction of its own, which commits unless the work throws. */
    public static <T extends @Nullable Object> T inTransaction(DataSource dataSource, Work<T> work)
            throws SQLException {
        try (OwnConnection own = OwnConnection.forApplication(dataSource)) {
            T result;
            NonJobWrite write = inTransaction(own.connection());
            try (write) {
                result = work.run(own.connection());
                // This statement throws on PostgreSQL if the work has caught and ignored an SQL error. The commit would
                // otherwise roll back silently.
                write.flag.clear();
            }
            own.commit();
            return result;
        }
    }

    /**
     * Makes guards refuse writes without an epoch again. It neither commits nor rolls back. If the session variable
     * cannot be cleared, the connection is aborted.
     */
    @Override
    public void close() throws SQLException {
        flag.close();
    }

    /**
     * The body of a non-job transaction.
     *
     * @param <T> the result
     */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object> {

        /** Does the work, without committing or closing the connection. */
        T run(Connection connection) throws SQLException;
    }
}
