package dev.fencing.database;

import dev.fencing.guard.GuardMode;
import dev.fencing.guard.ObservedWrites;
import dev.fencing.table.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The intact guards of a table in a live database.
 *
 * @param records what observing guards would have refused, latest first; absent if the guards enforce or the records
 *     cannot be read
 */
public record LiveGuards(TableName table, GuardMode mode, Optional<List<Writes>> records) {

    private static final String RECORDS = """
            SELECT operation, db_user, client, MAX(CASE WHEN shared THEN 1 ELSE 0 END), SUM(writes), MAX(last_utc)
              FROM %s
             WHERE table_name = ?
             GROUP BY operation, db_user, client
             ORDER BY 6 DESC, 1, 2, 3
            """;

    /**
     * The unfenced writes of one kind by one user and client.
     *
     * @param shared whether the count includes other users or clients, whose names were not kept
     * @param unit what is counted: {@code row} or {@code transaction}
     */
    public record Writes(
            String operation,
            String user,
            Optional<String> client,
            boolean shared,
            long count,
            String unit,
            Instant last) {}

    /** @param problem receives the reason why the records cannot be read, worded to follow the table's name */
    static LiveGuards read(
            Connection connection, Catalogue catalogue, LiveTable table, GuardMode mode, Consumer<String> problem)
            throws SQLException {
        Optional<List<Writes>> records = Optional.empty();
        if (mode == GuardMode.OBSERVE) {
            String name = LiveColumn.quoted(catalogue.recordsSchema(connection, table), table.quote()) + "."
                    + ObservedWrites.TABLE;
            try {
                records = Optional.of(Query.rows(
                        connection,
                        RECORDS.formatted(name),
                        row -> writes(row, catalogue.recordedUnit()),
                        table.tableName().name()));
            } catch (SQLException e) {
                // Class 42 covers a missing table and a missing privilege. H2 has its own code for the latter.
                if (!String.valueOf(e.getSQLState()).matches("42...|90096")) {
                    throw e;
                }
                problem.accept("has observing guards, but it is unknown whether they can enforce safely: " + name
                        + " is missing, or this user lacks SELECT on it");
            }
        }
        return new LiveGuards(table.tableName(), mode, records);
    }

    private static Writes writes(ResultSet row, String unit) throws SQLException {
        return new Writes(
                row.getString(1),
                row.getString(2),
                // H2 stores a word, because its Oracle mode turns an empty string into NULL.
                Optional.of(row.getString(3)).filter(client -> !client.isEmpty() && !client.equals("unknown")),
                row.getInt(4) == 1,
                row.getLong(5),
                unit,
                row.getObject(6, LocalDateTime.class).toInstant(ZoneOffset.UTC));
    }
}
