package dev.fencing.runtime.internal.rows;

import dev.fencing.runtime.internal.jdbc.Dialect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A summary of the epochs in the rows that a statement targets.
 *
 * @param rows the number of rows
 * @param refusing the number of rows that reject the token
 * @param own the number of rows that have the token's epoch
 * @param newest the greatest epoch of the rows that reject the token, or of all rows if none does
 */
record StoredEpochs(long rows, long refusing, long own, long newest) {

    /** Reads and locks the rows until the caller's transaction ends. */
    static StoredEpochs lock(Connection connection, Dialect dialect, TargetRows target, Bindings bindings)
            throws SQLException {
        return read(connection, dialect, target, target.lockingRead(), bindings);
    }

    /** Reads the rows without a lock, so the result may come from the transaction's snapshot. */
    static StoredEpochs readUnlocked(Connection connection, Dialect dialect, TargetRows target, Bindings bindings)
            throws SQLException {
        return read(connection, dialect, target, target.plainRead(), bindings);
    }

    private static StoredEpochs read(
            Connection connection, Dialect dialect, TargetRows target, NamedSql read, Bindings bindings)
            throws SQLException {
        long epoch = bindings.token().epoch();
        long rows = 0;
        long refusing = 0;
        long own = 0;
        long newest = 0;
        try (PreparedStatement statement = connection.prepareStatement(read.text())) {
            bindings.bind(statement, read, dialect);
            try (ResultSet found = statement.executeQuery()) {
                while (found.next()) {
                    long stored = found.getLong(1);
                    boolean isOwn = stored == epoch;
                    boolean refuses = stored > epoch || (isOwn && refusesOwn(target, bindings, found));
                    rows++;
                    refusing += refuses ? 1 : 0;
                    own += isOwn ? 1 : 0;
                    newest = Math.max(newest, stored);
                }
            }
        }
        return new StoredEpochs(rows, refusing, own, newest);
    }

    private static boolean refusesOwn(TargetRows target, Bindings bindings, ResultSet row) throws SQLException {
        return !target.sequenceColumn().isEmpty() ? row.getLong(2) >= bindings.sequence() : !target.isReentrant();
    }
}
