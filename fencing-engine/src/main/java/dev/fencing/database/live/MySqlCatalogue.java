package dev.fencing.database.live;

import dev.fencing.database.guards.GuardTrigger;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the catalogue of the connection's current MySQL or MariaDB database. */
record MySqlCatalogue(String dialectName) implements Catalogue {

    private static final String VIEWS = """
            SELECT table_schema, table_name, CONCAT('CREATE VIEW `', table_name, '` AS ', view_definition)
              FROM information_schema.views
             WHERE table_schema = DATABASE() AND view_definition <> ''
             ORDER BY 2
            """;

    private static final String TRIGGERS = """
            SELECT trigger_schema, trigger_name,
                   CONCAT('CREATE TRIGGER `', trigger_name, '` ', action_timing, ' ', event_manipulation, ' ON `',
                          event_object_table, '` FOR EACH ROW\\n', action_statement)
              FROM information_schema.triggers
             WHERE trigger_schema = DATABASE() AND action_statement IS NOT NULL
             ORDER BY 2
            """;

    private static final String ROUTINES = """
            SELECT routine_schema, routine_name, routine_type
              FROM information_schema.routines
             WHERE routine_schema = DATABASE()
             ORDER BY 2, 3
            """;

    private static final String EVENTS = """
            SELECT event_schema, event_name, 'EVENT'
              FROM information_schema.events
             WHERE event_schema = DATABASE() AND status = 'ENABLED'
             ORDER BY 2
            """;

    private static final String TABLE_TRIGGERS = """
            SELECT trigger_name, CONCAT(action_timing, ' ', event_manipulation), action_statement
              FROM information_schema.triggers
             WHERE event_object_schema = ? AND event_object_table = ? AND action_statement IS NOT NULL
            """;

    private static final String NON_TRANSACTIONAL_ENGINE = """
            SELECT engine
              FROM information_schema.tables
             WHERE table_schema = ? AND table_name = ?
               AND engine IN (SELECT engine FROM information_schema.engines WHERE transactions <> 'YES')
            """;

    /**
     * The error code with which MariaDB refuses to list events if it was started with the event scheduler disabled. No
     * event can run then, so the error is ignored.
     */
    private static final int EVENTS_DISABLED = 1577;

    @Override
    public Dialect dialect() {
        return DialectNames.named(dialectName);
    }

    @Override
    public List<LiveDefinition> definitions(Connection connection) throws SQLException {
        List<LiveDefinition> all = new ArrayList<>();
        all.addAll(CatalogueQuery.definitions(connection, "view", VIEWS));
        for (LiveDefinition object : routinesAndEvents(connection)) {
            showCreate(connection, object)
                    .ifPresent(sql -> all.add(new LiveDefinition(object.kind(), object.schema(), object.name(), sql)));
        }
        all.addAll(CatalogueQuery.definitions(connection, "trigger", TRIGGERS));
        return all;
    }

    /**
     * Checks the user's privileges, because {@code information_schema} silently omits the objects on which the user has
     * none. An empty list of triggers therefore does not prove that there are no triggers.
     */
    @Override
    public List<Finding> unreadableDefinitions(Connection connection, Set<String> schemas) throws SQLException {
        String database = CatalogueQuery.texts(connection, "SELECT COALESCE(DATABASE(), '')")
                .get(0);
        List<Finding> unreadable = new ArrayList<>();
        schemas.stream()
                .filter(schema -> !schema.equalsIgnoreCase(database))
                .sorted()
                .forEach(schema -> unreadable.add(unreadableDefinitions(
                        schema, "definitions", "Run verify-database with that database in fencing.url.")));
        if (database.isEmpty()) {
            return unreadable;
        }
        MySqlGrants grants = MySqlGrants.read(connection);
        String scope = " ON " + LiveColumn.quoted(database, "`") + ".* to the user.";
        if (!grants.has("TRIGGER", database, "*")) {
            unreadable.add(unreadableDefinitions(database, "triggers", "Grant TRIGGER" + scope));
        }
        if (!grants.has("EVENT", database, "*")) {
            unreadable.add(unreadableDefinitions(database, "events", "Grant EVENT" + scope));
        }
        if (!grants.has("SHOW VIEW", database, "*") || !grants.has("SELECT", database, "*")) {
            unreadable.add(unreadableDefinitions(database, "views", "Grant SELECT, SHOW VIEW" + scope));
        }
        boolean mariaDb = connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
        String remedy = "Grant " + (mariaDb ? "SELECT ON mysql.proc" : "SHOW_ROUTINE ON *.*") + " to the user.";
        boolean listsRoutines = (mariaDb ? grants.has("SELECT", "mysql", "proc") : grants.has("SELECT", "*", "*"))
                || Stream.of("SHOW_ROUTINE", "SHOW CREATE ROUTINE", "EXECUTE", "ALTER ROUTINE", "CREATE ROUTINE")
                        .anyMatch(privilege -> grants.has(privilege, database, "*"));
        if (!listsRoutines) {
            unreadable.add(unreadableDefinitions(database, "routines", remedy));
        }
        for (LiveDefinition object : routinesAndEvents(connection)) {
            if (showCreate(connection, object).isEmpty()) {
                unreadable.add(notVerified(object.path(), "the body of " + object.name(), remedy));
            }
        }
        return unreadable;
    }

    private static Finding unreadableDefinitions(String database, String what, String remedy) {
        return notVerified("database/" + database + "/" + what + ".sql", "the " + what + " of " + database, remedy);
    }

    /** @param path the made-up file path under which the finding is reported */
    private static Finding notVerified(String path, String what, String remedy) {
        String message = "Not verified: this connection cannot read " + what + ".";
        return Finding.of(Rule.UnreadInput, new FileRange(path, 0, 0), Optional.empty(), message, Fix.of(remedy));
    }

    /**
     * Lists the routines and enabled events without their DDL, which {@link #showCreate} fetches. In each result,
     * {@code sql} holds only the object's type, such as {@code PROCEDURE}.
     */
    private static List<LiveDefinition> routinesAndEvents(Connection connection) throws SQLException {
        List<LiveDefinition> objects = new ArrayList<>(CatalogueQuery.definitions(connection, "routine", ROUTINES));
        try {
            objects.addAll(CatalogueQuery.definitions(connection, "event", EVENTS));
        } catch (SQLException e) {
            if (e.getErrorCode() != EVENTS_DISABLED) {
                throw e;
            }
        }
        return objects;
    }

    /** Returns the definition of a routine or event, or empty if the user may not see it. */
    private static Optional<String> showCreate(Connection connection, LiveDefinition object) throws SQLException {
        String what = object.sql();
        String sql = "SHOW CREATE " + what + " " + LiveColumn.quoted(object.name(), "`");
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = statement.executeQuery()) {
            return rows.next() ? Optional.ofNullable(rows.getString("Create " + capitalized(what))) : Optional.empty();
        }
    }

    private static String capitalized(String word) {
        return word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT);
    }

    @Override
    public Optional<String> nonTransactionalEngine(Connection connection, LiveTable table) throws SQLException {
        return CatalogueQuery.texts(connection, NON_TRANSACTIONAL_ENGINE, table.schema(), table.name()).stream()
                .findFirst();
    }

    @Override
    public List<Definers.Problem> definerProblems(Connection connection, LiveTable table) throws SQLException {
        return Definers.check(connection, table);
    }

    @Override
    public Optional<List<GuardTrigger>> triggers(Connection connection, LiveTable table) throws SQLException {
        List<GuardTrigger> triggers = CatalogueQuery.rows(
                connection,
                TABLE_TRIGGERS,
                row -> new GuardTrigger(
                        row.getString(1).toLowerCase(Locale.ROOT), row.getString(2), "FOR EACH ROW", row.getString(3)),
                table.schema(),
                table.name());
        return triggers.isEmpty() && !MySqlGrants.read(connection).has("TRIGGER", table.schema(), table.name())
                ? Optional.empty()
                : Optional.of(triggers);
    }
}
