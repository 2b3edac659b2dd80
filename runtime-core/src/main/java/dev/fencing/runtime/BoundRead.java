package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.rows.Bindings;
import dev.fencing.runtime.internal.rows.NamedSql;
import dev.fencing.runtime.internal.rows.TargetRows;
import dev.fencing.runtime.internal.rows.WriteHooks;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A {@link FencedRead} with its token and parameter values. Not thread-safe. */
@CheckReturnValue
public final class BoundRead {

    private final TargetRows rows;
    private final NamedSql query;
    private final Optional<NamedSql> stamp;
    private final Bindings bindings;
    private final WriteHooks hooks;

    BoundRead(TargetRows rows, NamedSql query, Optional<NamedSql> stamp, Bindings bindings, WriteHooks hooks) {
        this.rows = rows;
        this.query = query;
        this.stamp = stamp;
        this.bindings = bindings;
        this.hooks = hooks;
    }

    /** Sets a named parameter, as {@link BoundStatement#set} does. */
    public BoundRead set(String name, @Nullable Object value) {
        bindings.set(name, value);
        return this;
    }

    /**
     * Reads at most one row; see {@link #list(Connection, RowMapper)}. If no row matches, another worker can still
     * insert one.
     *
     * @throws IllegalStateException if several rows match
     */
    public <T> Optional<T> one(Connection connection, RowMapper<T> mapper) throws SQLException {
        List<T> values = list(connection, mapper);
        if (values.size() > 1) {
            throw new IllegalStateException(values.size() + " rows match " + bindings.describe(rows)
                    + ". Select by a unique key, or use list.");
        }
        return values.stream().findFirst();
    }

    /**
     * Reads the rows, in no particular order, and locks them until the caller's transaction ends.
     *
     * @throws FencedOutException if a row has a newer epoch
     * @throws IllegalStateException if the connection is in auto-commit mode, or a parameter is not set
     * @throws java.sql.SQLTransactionRollbackException after a deadlock, serialization failure or lock timeout
     */
    public <T> List<T> list(Connection connection, RowMapper<T> mapper) throws SQLException {
        bindings.requireAll();
        Jdbc.requireTransaction(connection);
        hooks.beforeWrite();
        try {
            return read(connection, Dialect.of(connection), mapper);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    private <T> List<T> read(Connection connection, Dialect dialect, RowMapper<T> mapper) throws SQLException {
        FencingToken token = bindings.token();
        List<T> values = new ArrayList<>();
        long newest = 0;
        long older = 0;
        try (PreparedStatement statement = connection.prepareStatement(query.text())) {
            bindings.bind(statement, query, dialect);
            try (ResultSet row = statement.executeQuery()) {
                int epochColumn = row.getMetaData().getColumnCount();
                while (row.next()) {
                    long stored = row.getLong(epochColumn);
                    newest = Math.max(newest, stored);
                    older += stored < token.epoch() ? 1 : 0;
                    if (newest <= token.epoch()) {
                        values.add(Objects.requireNonNull(
                                mapper.map(row),
                                "The row mapper returned null. Wrap a nullable column in a record or an Optional."));
                    }
                }
            }
        }
        if (newest > token.epoch()) {
            WriteOutcome.FencedOut refusal = new WriteOutcome.FencedOut(token, bindings.describe(rows), newest);
            hooks.fencedOut(refusal);
            refusal.orThrow();
        }
        if (stamp.isPresent() && older > 0) {
            stamp(connection, dialect, stamp.get(), older);
        }
        return List.copyOf(values);
    }

    private void stamp(Connection connection, Dialect dialect, NamedSql update, long expected) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(update.text())) {
            bindings.bind(statement, update, dialect);
            if (statement.executeUpdate() < expected) {
                throw new IllegalStateException("The epoch was not stored in " + bindings.describe(rows)
                        + ". Check for a trigger or rule that discards updates.");
            }
        }
    }

    /**
     * Converts a row to a value.
     *
     * @param <T> the value
     */
    @FunctionalInterface
    public interface RowMapper<T> {

        /** Returns a non-null value for the current row, without moving the cursor. */
        T map(ResultSet row) throws SQLException;
    }
}
