package dev.fencing.runtime.internal.startup;

import static dev.fencing.runtime.internal.startup.LeaseTableSetup.SHIPPED_NAME;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.MariaDb;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import dev.fencing.runtime.internal.store.Purge;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * Creates the lease table in production, where it may replace one that has been dropped.
 *
 * <p>A paused worker may still hold an epoch of the old table, and would commit if the new one issued that epoch again.
 * So the table begins with a {@linkplain Purge floor}: the database's time in microseconds. No name is claimed a
 * million times a second, so that is above every earlier epoch, unless the clock has been set back.
 *
 * <p>One statement creates the table and its floor. Running instances therefore never see only the table, and an
 * instance that is paused midway blocks no other.
 *
 * @param schema as it is written in SQL, or empty for the connection's
 */
public record NewLeaseTable(DataSource dataSource, Optional<String> schema) {

    private static final int TIMEOUT_SECONDS = 30;

    /** Names every column in the table's order, because MySQL would put the others first. */
    private static final String FLOOR = """
            SELECT %s AS id, 'done' AS status, CURRENT_TIMESTAMP(6) AS run_at, %%s AS lease_epoch,
                   NULL AS lease_expires_at, NULL AS worker""".formatted(Purge.FLOOR);

    private static final String CLOCK = "CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000000 AS BIGINT)";
    private static final String MYSQL_CLOCK = "TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))";

    /** Returns false if another instance has been faster. */
    public boolean create() throws SQLException {
        try {
            withTimeout(this::createWithFloor);
            return true;
        } catch (SQLException e) {
            // The loser of a race gets one of several errors, such as a duplicate key in PostgreSQL's catalogue.
            if (withTimeout(connection -> LeaseTableSetup.isPresent(connection, name()))) {
                return false;
            }
            throw e;
        }
    }

    /** Whether the schema that would get the table has no other. */
    public boolean isSchemaEmpty() throws SQLException {
        return withTimeout(connection -> {
            DatabaseMetaData catalogue = connection.getMetaData();
            String database = connection.getCatalog();
            String stored = connection.getSchema();
            if (schema.isPresent()) {
                String unquoted = Identifier.unquoted(schema.get());
                stored = unquoted.equals(schema.get()) ? LeaseTableSetup.folded(catalogue, unquoted) : unquoted;
                database = Dialect.of(connection) instanceof MariaDb ? stored : database;
            }
            try (ResultSet tables = catalogue.getTables(database, stored, "%", null)) {
                return !tables.next();
            }
        });
    }

    private String name() {
        return schema.map(written -> written + ".").orElse("") + SHIPPED_NAME;
    }

    private <T> T withTimeout(Jdbc.Work<T> work) throws SQLException {
        return OwnWork.inOwnStatement(
                dataSource, connection -> NetworkTimeout.within(connection, TIMEOUT_SECONDS, work));
    }

    private long createWithFloor(Connection connection) throws SQLException {
        List<String> shipped = LeaseTableSetup.shippedDdl(connection, SHIPPED_NAME);
        String name = name();
        String table = shipped.get(0).replace(SHIPPED_NAME, name);
        String index = shipped.get(1).replace(" ON " + SHIPPED_NAME, " ON " + name);
        Dialect dialect = Dialect.of(connection);
        if (dialect instanceof PostgreSql) {
            String block = "BEGIN %s; %s; INSERT INTO %s %s; END".formatted(table, index, name, FLOOR.formatted(CLOCK));
            // A schema's name may contain dollar signs, which would end a dollar quote.
            return run(connection, "DO '" + block.replace("'", "''") + "'");
        }
        if (dialect instanceof MariaDb) {
            String columns = table.substring(0, table.lastIndexOf(')'));
            String inlineIndex = shipped.get(1).replace("CREATE ", "").replace(" ON " + SHIPPED_NAME, "");
            return run(connection, "%s, %s) %s".formatted(columns, inlineIndex, FLOOR.formatted(MYSQL_CLOCK)));
        }
        // H2 shows a new table to other sessions before its rows, so fill it under another name.
        String draft = name + "_" + UUID.randomUUID().toString().replace("-", "");
        run(connection, table.replace(name, draft) + " AS " + FLOOR.formatted(CLOCK));
        Jdbc.Cleanup dropDraft = () -> run(connection, "DROP TABLE IF EXISTS " + draft);
        try (dropDraft) {
            return run(connection, "ALTER TABLE %s RENAME TO %s; %s".formatted(draft, name, index));
        }
    }

    private static long run(Connection connection, String sql) throws SQLException {
        return Jdbc.updateWithin(connection, TIMEOUT_SECONDS, sql);
    }
}
