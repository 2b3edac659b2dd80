package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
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

    /** The statements that read, set and clear the flag by which guards recognise a non-job write. */
    private record Flag(String read, String set, String clear) {}

    private static final Flag TRANSACTION_SETTING = new Flag(
            "SELECT current_setting('fencing.non_job', true) = 'on'",
            "SELECT set_config('fencing.non_job', 'on', true)",
            "SELECT set_config('fencing.non_job', '', true)");
    private static final Flag SESSION_VARIABLE =
            new Flag("SELECT @fencing_non_job = 1", "SET @fencing_non_job = 1", "SET @fencing_non_job = NULL");

    private final Connection connection;
    private final Flag flag;
    private boolean ownsFlag;

    private NonJobWrite(Connection connection, Flag flag, boolean ownsFlag) {
        this.connection = connection;
        this.flag = flag;
        this.ownsFlag = ownsFlag;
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
        if (RestrictedConnection.isView(connection)) {
            throw new IllegalStateException(
                    "This connection belongs to a job's fenced transaction. Write with its token instead of NonJobWrite.");
        }
        Jdbc.requireTransaction(connection);
        Flag flag = Dialect.of(connection).presentEpochLocally().isPresent() ? TRANSACTION_SETTING : SESSION_VARIABLE;
        boolean nested;
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(flag.read())) {
            nested = row.next() && row.getBoolean(1);
        }
        if (!nested) {
            Jdbc.execute(connection, flag.set());
        }
        return new NonJobWrite(connection, flag, !nested);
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
                write.clear();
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
        try {
            clear();
        } catch (SQLException e) {
            // If the transaction has already failed, its rollback undoes the setting.
            if (!Failures.isAbortedTransaction(e)) {
                throw e;
            }
        }
    }

    /** As {@link #close}, after the commit or rollback. PostgreSQL's setting has ended with the transaction. */
    void afterTransaction() throws SQLException {
        if (flag.equals(SESSION_VARIABLE)) {
            clear();
        }
    }

    private void clear() throws SQLException {
        if (ownsFlag) {
            if (flag.equals(SESSION_VARIABLE)) {
                Discard.ifResetFails(connection, () -> Jdbc.execute(connection, flag.clear()));
            } else {
                Jdbc.execute(connection, flag.clear());
            }
            ownsFlag = false;
        }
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
