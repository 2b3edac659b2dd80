package dev.fencing.database.live;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardVersion;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.ModeTable;
import dev.fencing.database.guards.ObservedWrites;
import dev.fencing.sql.tables.TableName;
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

    /** Class 42 covers a missing table and a missing privilege. H2 has its own code for the latter. */
    private static final String MISSING_OR_DENIED = "42...|90096";

    private static final String MISSING = "42P01|42S0.";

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

    /**
     * Returns the guards' state, or empty if their mode cannot be read.
     *
     * @param problem receives what is missing or unreadable, worded to follow the table's name
     */
    static Optional<LiveGuards> read(
            Connection connection,
            Catalogue catalogue,
            GuardedTable declared,
            LiveTable table,
            GuardVersion version,
            Consumer<String> problem)
            throws SQLException {
        String schema = LiveColumn.quoted(catalogue.recordsSchema(connection, table), table.quote()) + ".";
        Optional<GuardMode> mode = version.fixedMode().isPresent()
                ? version.fixedMode()
                : storedMode(connection, schema + ModeTable.TABLE, declared, problem);
        Optional<List<Writes>> records = Optional.empty();
        if (mode.equals(Optional.of(GuardMode.OBSERVE))) {
            String name = schema + ObservedWrites.TABLE;
            try {
                records = Optional.of(CatalogueQuery.rows(
                        connection,
                        RECORDS.formatted(name),
                        row -> writes(row, catalogue.recordedUnit()),
                        table.tableName().name()));
            } catch (SQLException e) {
                if (!isIn(e, MISSING_OR_DENIED)) {
                    throw e;
                }
                problem.accept("has observing guards, but it is unknown whether they can enforce safely: " + name
                        + " is missing, or this user lacks SELECT on it");
            }
        }
        return mode.isEmpty() ? Optional.empty() : Optional.of(new LiveGuards(table.tableName(), mode.get(), records));
    }

    private static Optional<GuardMode> storedMode(
            Connection connection, String modes, GuardedTable declared, Consumer<String> problem) throws SQLException {
        List<String> rows = List.of();
        try {
            rows = CatalogueQuery.texts(
                    connection,
                    "SELECT mode FROM " + modes + " WHERE table_name = ?",
                    declared.name().name());
        } catch (SQLException e) {
            if (!isIn(e, MISSING_OR_DENIED)) {
                throw e;
            }
            if (!isIn(e, MISSING)) {
                problem.accept("has intact guards, but their mode is unknown: this user lacks SELECT on " + modes);
                return Optional.empty();
            }
        }
        if (rows.isEmpty()) {
            problem.accept("has no row in " + modes + ", so its guards enforce and no UPDATE can switch them. "
                    + InstalledGuards.REMEDY);
        }
        // MySQL compares the value without regard to case, in the guards as well.
        return Optional.of(
                rows.stream().anyMatch(GuardMode.OBSERVE.id()::equalsIgnoreCase)
                        ? GuardMode.OBSERVE
                        : GuardMode.ENFORCE);
    }

    private static boolean isIn(SQLException e, String states) {
        return String.valueOf(e.getSQLState()).matches(states);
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
