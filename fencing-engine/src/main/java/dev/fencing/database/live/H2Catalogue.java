package dev.fencing.database.live;

import dev.fencing.database.guards.GuardTrigger;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads H2's catalogue. H2's triggers and routines are Java code, so they are listed as unread instead of analysed. */
final class H2Catalogue implements Catalogue {

    private static final String VIEWS = """
            SELECT table_schema, table_name,
                   'CREATE VIEW "' || table_schema || '"."' || table_name || '" AS ' || view_definition
              FROM information_schema.views
             WHERE table_schema <> 'INFORMATION_SCHEMA' AND view_definition IS NOT NULL
             ORDER BY 1, 2
            """;

    private static final String JAVA_OBJECTS = """
            SELECT trigger_schema || '.' || trigger_name || ': a trigger'
              FROM information_schema.triggers
             WHERE LOWER(trigger_name) NOT LIKE 'fencing_guard_%'
             UNION ALL
            SELECT routine_schema || '.' || routine_name || ': a routine'
              FROM information_schema.routines
             WHERE routine_schema <> 'INFORMATION_SCHEMA'
            """;

    private static final String TABLE_TRIGGERS = """
            SELECT trigger_name, action_timing || ' ' || event_manipulation, 'FOR EACH ' || action_orientation,
                   DB_OBJECT_SQL('TRIGGER', trigger_schema, trigger_name)
              FROM information_schema.triggers
             WHERE event_object_schema = ? AND event_object_table = ?
            """;

    private static final int ADMIN_RIGHTS_REQUIRED = 90040;
    private static final Pattern SOURCE = Pattern.compile(" AS U&'(.*)'$", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("''|\\\\\\\\|\\\\(\\p{XDigit}{4}|\\+\\p{XDigit}{6})");

    @Override
    public Dialect dialect() {
        return DialectNames.named("h2");
    }

    @Override
    public List<LiveDefinition> definitions(Connection connection) throws SQLException {
        return CatalogueQuery.definitions(connection, "view", VIEWS);
    }

    @Override
    public List<String> unread(Connection connection) throws SQLException {
        return CatalogueQuery.texts(connection, JAVA_OBJECTS).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .map(name -> name + " is implemented in Java and may write fenced tables: check its source")
                .toList();
    }

    @Override
    public Optional<List<GuardTrigger>> triggers(Connection connection, LiveTable table) throws SQLException {
        try {
            return Optional.of(CatalogueQuery.rows(
                    connection,
                    TABLE_TRIGGERS,
                    row -> new GuardTrigger(
                            row.getString(1).toLowerCase(Locale.ROOT),
                            row.getString(2),
                            row.getString(3),
                            source(row.getString(4))),
                    table.schema(),
                    table.name()));
        } catch (SQLException e) {
            if (e.getErrorCode() == ADMIN_RIGHTS_REQUIRED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Extracts the Java source from a {@code CREATE TRIGGER} statement. H2 prints source of several lines as a Unicode
     * string literal, {@code U&'…'}, whose escapes are decoded here.
     */
    private static String source(String createTrigger) {
        Matcher literal = SOURCE.matcher(createTrigger);
        if (!literal.find()) {
            return createTrigger;
        }
        return ESCAPE.matcher(literal.group(1))
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) == null
                                ? escape.group().substring(1)
                                : Character.toString(Integer.parseInt(escape.group(1), 16))));
    }
}
