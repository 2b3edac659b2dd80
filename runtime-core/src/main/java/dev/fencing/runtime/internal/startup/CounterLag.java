package dev.fencing.runtime.internal.startup;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.H2;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A shared counter that is below a stored epoch, as after logical replication or a partial restore. The rows then
 * refuse healthy workers as if they were stale.
 *
 * @param problem a sentence that names the counter and the table
 * @param repair the SQL that moves the counter above every epoch of the compared tables
 */
public record CounterLag(String problem, String repair) {

    /** Room for the claims that are made while the repair runs, and for jobs that have been deleted. */
    private static final int HEADROOM = 1_000_000;

    /**
     * A column with epochs from the counter.
     *
     * @param rows the clause that selects the rows to read, such as a {@code LIMIT}; empty for all
     */
    public record Epochs(String table, String column, String rows) {}

    /**
     * Compares a counter with stored epochs, without locking any row.
     *
     * @param seconds the timeout of each query
     */
    public static Optional<CounterLag> find(Connection connection, String counter, List<Epochs> stored, int seconds)
            throws SQLException {
        Dialect dialect = Dialect.of(connection);
        for (Epochs each : stored) {
            // The counter is read last, so that a concurrent claim cannot make it seem behind.
            long epoch = greatest(connection, each, seconds);
            long value = greatest(connection, new Epochs(counter, dialect.counterColumn(), ""), seconds);
            if (value < epoch) {
                return Optional.of(new CounterLag(
                        "The shared counter " + counter + " is at " + value + ", but " + each.table()
                                + " holds the epoch " + epoch + ", so healthy workers can be refused.",
                        repair(dialect, counter, stored)));
            }
        }
        return Optional.empty();
    }

    /** Returns what an operator has to do. */
    public String remedy() {
        return "If the database has lost commits, reset the epochs. Otherwise run: " + repair;
    }

    private static long greatest(Connection connection, Epochs epochs, int seconds) throws SQLException {
        String sql = "SELECT MAX(e) FROM (SELECT %s AS e FROM %s %s) AS stored_epochs"
                .formatted(epochs.column(), epochs.table(), epochs.rows());
        try (PreparedStatement query = connection.prepareStatement(sql);
                ResultSet row = Jdbc.queryWithin(query, seconds)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static String repair(Dialect dialect, String counter, List<Epochs> stored) {
        String newest = stored.stream()
                .map(each -> "(SELECT COALESCE(MAX(" + each.column() + "), 0) FROM " + each.table() + ")")
                .distinct()
                .collect(Collectors.joining(", "));
        if (dialect instanceof PostgreSql) {
            return "SELECT setval('%1$s', GREATEST(nextval('%1$s'), %2$s) + %3$s);"
                    .formatted(counter.replace("'", "''"), newest, HEADROOM);
        }
        // On MySQL, a subquery of an UPDATE would lock each row that it reads.
        String sql = dialect instanceof H2
                ? "UPDATE %1$s SET epoch = GREATEST(epoch, %2$s) + %3$s;"
                : "SELECT GREATEST(0, %2$s) INTO @newest; UPDATE %1$s SET epoch = GREATEST(epoch, @newest) + %3$s;";
        return sql.formatted(counter, newest, HEADROOM);
    }
}
