package dev.fencing.runtime.internal.startup;

import dev.fencing.runtime.StartupFinding;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.MariaDb;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Finds an application's lease table, checks that it can be written, and creates it for tests. */
public record LeaseTableSetup(DataSource dataSource) {

    public static final String SHIPPED_NAME = "fencing_lease";

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.StartupCheck");

    /**
     * Returns the name by which connections reach the table, or empty if there is none. A migration tool may have put
     * it into another schema than the connection's.
     *
     * @param migrationSchemas the schemas in which the application's migrations run
     * @throws IllegalStateException if it is in none of those, and several other schemas have one
     */
    public Optional<String> find(String table, List<String> migrationSchemas) throws SQLException {
        return OwnWork.inOwnStatement(
                dataSource, connection -> find(connection, table, migrationSchemas, name -> true));
    }

    /**
     * As {@link #find}, but passes over another schema's table if the database user may not update it. No instance of
     * the service can have held a lease in that one.
     */
    public Optional<String> findUsable(String table, List<String> migrationSchemas) throws SQLException {
        return OwnWork.inOwnStatement(
                dataSource,
                connection -> find(connection, table, migrationSchemas, name -> mayUpdate(connection, name)));
    }

    /** Returns a finding for each kind of write that the database user may not make. No row is changed. */
    public List<StartupFinding> checkWrites(String table) throws SQLException {
        return OwnWork.inOwnStatement(dataSource, connection -> checkWrites(connection, table));
    }

    public static List<StartupFinding> checkWrites(Connection connection, String table) {
        Map<String, String> probes = new TreeMap<>(Map.of(
                "INSERT",
                        "INSERT INTO " + table + " (id, status, run_at) SELECT id, status, run_at FROM " + table
                                + " WHERE 1 = 0",
                "UPDATE", "UPDATE " + table + " SET worker = worker WHERE 1 = 0"));
        List<StartupFinding> findings = new ArrayList<>();
        probes.forEach((privilege, probe) -> {
            try {
                Jdbc.execute(connection, probe);
            } catch (SQLException e) {
                // The other checks report a missing table or column, and a read-only server may become the primary.
                if (Failures.isDenied(e)) {
                    findings.add(new StartupProblem.MissingPrivilege(table, privilege, String.valueOf(e.getMessage())));
                }
            }
        });
        return findings;
    }

    /** Creates the table from the DDL in the runtime's jar. */
    public void create(String table) throws SQLException {
        OwnWork.inOwnStatement(dataSource, connection -> {
            List<String> ddl = shippedDdl(connection, SHIPPED_NAME);
            Jdbc.execute(connection, ddl.get(0).replace(SHIPPED_NAME, "IF NOT EXISTS " + table));
            String index = table.substring(table.indexOf('.') + 1) + "_held";
            String columns = ddl.get(1).substring(ddl.get(1).indexOf(" ("));
            Jdbc.execute(connection, "CREATE INDEX " + index + " ON " + table + columns);
            return true;
        });
        LOGGER.log(Level.INFO, "Created " + table + " for the tests. In production, a migration must create it.");
    }

    /** Creates a shared counter from the same DDL, unless it exists. */
    public void createCounter(String counter) throws SQLException {
        OwnWork.inOwnStatement(dataSource, connection -> {
            if (!isPresent(connection, counter)) {
                for (String statement : shippedDdl(connection, "job_epoch")) {
                    Jdbc.execute(connection, statement.replace("job_epoch", counter));
                }
            }
            return true;
        });
    }

    /** A table that may not be read counts as present, so that the startup check names the privilege. */
    static boolean isPresent(Connection connection, String table) {
        try {
            Jdbc.execute(connection, "SELECT 1 FROM " + table + " WHERE 1 = 0");
            return true;
        } catch (SQLException e) {
            return Failures.isDenied(e);
        }
    }

    private static Optional<String> find(
            Connection connection, String table, List<String> migrationSchemas, Predicate<String> isUsable)
            throws SQLException {
        if (isReached(connection, table, isUsable)) {
            return Optional.of(table);
        }
        if (table.contains(".")) {
            return Optional.empty();
        }
        List<String> schemas = schemasWith(connection, table);
        // Another instance may have created it meanwhile.
        if (!schemas.isEmpty() && isReached(connection, table, isUsable)) {
            return Optional.of(table);
        }
        Optional<String> migrated = firstOf(migrationSchemas, schemas);
        if (migrated.isPresent()) {
            return Optional.of(written(connection, migrated.get()) + "." + table);
        }
        // On MySQL a schema is a database, and any other than the migrations' may belong to another application.
        return hasSchemas(connection) ? guess(connection, table, schemas, isUsable) : Optional.empty();
    }

    /** Whether the name leads to the service's table. A search path may also lead it to another service's. */
    private static boolean isReached(Connection connection, String table, Predicate<String> isUsable)
            throws SQLException {
        if (!isPresent(connection, table)) {
            return false;
        }
        return table.contains(".")
                || !hasSchemas(connection)
                || isUsable.test(table)
                || schemasWith(connection, table).contains(connection.getSchema());
    }

    /** Returns the only usable table of any schema, which running instances of earlier releases have taken. */
    private static Optional<String> guess(
            Connection connection, String table, List<String> schemas, Predicate<String> isUsable) throws SQLException {
        List<String> usable = new ArrayList<>();
        for (String schema : schemas) {
            Optional<String> name = qualified(connection, schema, table);
            if (name.isEmpty()) {
                // No release has started on such a table, so no running instance has guessed it.
                LOGGER.log(Level.INFO, "Ignoring " + table + " in the schema " + schema + ", which has an odd name.");
            } else if (isUsable.test(name.get())) {
                usable.add(schema);
            } else {
                LOGGER.log(Level.INFO, "Ignoring " + name.get() + ", because the database user may not update it.");
            }
        }
        if (usable.size() > 1) {
            throw new IllegalStateException("The connection's schema has no table " + table + ", and the schemas "
                    + usable + " each have one. Name the one that running instances use, as in"
                    + " fencing.runtime.lease-table=" + written(connection, usable.get(0)) + "." + table
                    + ". For a new service, name a table in its own schema.");
        }
        return usable.isEmpty() ? Optional.empty() : qualified(connection, usable.get(0), table);
    }

    private static boolean mayUpdate(Connection connection, String table) {
        // The name may come from the catalogue, so validate it before it is used in SQL.
        return checkWrites(connection, Identifier.table(table)).stream()
                .noneMatch(finding -> finding instanceof StartupProblem.MissingPrivilege missing
                        && missing.privilege().equals("UPDATE"));
    }

    private static boolean hasSchemas(Connection connection) throws SQLException {
        return !(Dialect.of(connection) instanceof MariaDb);
    }

    /** Returns a table's name with a schema of the catalogue, unless {@code lease-table} cannot name that schema. */
    public static Optional<String> qualified(Connection connection, String schema, String table) throws SQLException {
        String written = written(connection, schema);
        return Identifier.isSchema(written) ? Optional.of(written + "." + table) : Optional.empty();
    }

    private static String written(Connection connection, String schema) throws SQLException {
        String quote = connection.getMetaData().getIdentifierQuoteString();
        boolean isReserved = Dialect.of(connection) instanceof PostgreSql
                && Jdbc.texts(connection, "SELECT word FROM pg_get_keywords() WHERE catcode IN ('R', 'T')")
                        .contains(schema);
        return isReserved || connection.getMetaData().storesUpperCaseIdentifiers()
                ? quote + schema + quote
                : Identifier.schema(schema, quote);
    }

    /** Returns an unquoted name as the catalogue stores it. */
    static String folded(DatabaseMetaData catalogue, String name) throws SQLException {
        if (catalogue.storesUpperCaseIdentifiers()) {
            return name.toUpperCase(Locale.ROOT);
        }
        return catalogue.storesLowerCaseIdentifiers() ? name.toLowerCase(Locale.ROOT) : name;
    }

    private static List<String> schemasWith(Connection connection, String table) throws SQLException {
        DatabaseMetaData catalogue = connection.getMetaData();
        List<String> schemas = new ArrayList<>();
        try (ResultSet tables = catalogue.getTables(null, null, folded(catalogue, table), null)) {
            while (tables.next()) {
                // The underscores in the name are wildcards.
                if (tables.getString("TABLE_NAME").equalsIgnoreCase(table)) {
                    schemas.add(
                            Objects.requireNonNullElse(tables.getString("TABLE_SCHEM"), tables.getString("TABLE_CAT")));
                }
            }
        }
        return schemas;
    }

    /** Returns the first configured schema that exists, as the catalogue spells it. */
    public static Optional<String> firstOf(List<String> migrationSchemas, List<String> schemas) {
        for (String configured : migrationSchemas) {
            Optional<String> match = schemas.stream()
                    .filter(configured::equals)
                    .findFirst()
                    .or(() -> schemas.stream()
                            .filter(configured::equalsIgnoreCase)
                            .findFirst());
            if (match.isPresent()) {
                return match;
            }
        }
        return Optional.empty();
    }

    /** Returns the statements of the runtime's jar that create a table or sequence, and then its index or row. */
    static List<String> shippedDdl(Connection connection, String table) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        String name = dialect instanceof PostgreSql ? "postgresql" : "h2";
        if (dialect instanceof MariaDb) {
            name = connection.getMetaData().getDatabaseProductVersion().contains("MariaDB") ? "mariadb" : "mysql";
        }
        try (InputStream ddl =
                LeaseTableSetup.class.getResourceAsStream("/dev/fencing/runtime/schema/" + name + ".sql")) {
            String script = new String(Objects.requireNonNull(ddl).readAllBytes(), StandardCharsets.UTF_8);
            return Stream.of(script.replaceAll("--.*", "").split(";", -1))
                    .filter(statement -> statement.contains(" " + table + " "))
                    .map(String::strip)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
