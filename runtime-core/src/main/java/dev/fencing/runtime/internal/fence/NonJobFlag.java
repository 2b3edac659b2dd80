package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Resets;
import dev.fencing.runtime.internal.jdbc.RestrictedConnection;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The setting of a session by which guards recognise a non-job write. Not thread-safe. */
public final class NonJobFlag implements AutoCloseable {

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

    private NonJobFlag(Connection connection, Flag flag, boolean ownsFlag) {
        this.connection = connection;
        this.flag = flag;
        this.ownsFlag = ownsFlag;
    }

    /** Sets the flag in the connection's transaction, unless it is set already. */
    public static NonJobFlag set(Connection connection) throws SQLException {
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
        return new NonJobFlag(connection, flag, !nested);
    }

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

    public void clear() throws SQLException {
        if (ownsFlag) {
            if (flag.equals(SESSION_VARIABLE)) {
                Resets.orDiscard(connection, () -> Jdbc.execute(connection, flag.clear()));
            } else {
                Jdbc.execute(connection, flag.clear());
            }
            ownsFlag = false;
        }
    }
}
