package dev.fencing.database.live;

import dev.fencing.database.guards.GuardTrigger;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads PostgreSQL's catalogue, using functions such as {@code pg_get_functiondef} that print an object's DDL. Routines
 * that belong to an extension are skipped.
 */
final class PostgreSqlCatalogue implements Catalogue {

    private static final String VIEWS = """
            SELECT n.nspname, c.relname,
                   format('CREATE VIEW %I.%I AS %s', n.nspname, c.relname, pg_get_viewdef(c.oid))
              FROM pg_class c
              JOIN pg_namespace n ON n.oid = c.relnamespace
             WHERE c.relkind = 'v' AND n.nspname NOT IN ('pg_catalog', 'information_schema')
             ORDER BY 1, 2
            """;

    private static final String CHILDREN = """
            SELECT n.nspname, c.relname,
                   format('ALTER TABLE %I.%I INHERIT %I.%I', n.nspname, c.relname, m.nspname, p.relname)
              FROM pg_inherits i
              JOIN pg_class c ON c.oid = i.inhrelid
              JOIN pg_namespace n ON n.oid = c.relnamespace
              JOIN pg_class p ON p.oid = i.inhparent
              JOIN pg_namespace m ON m.oid = p.relnamespace
             WHERE c.relkind IN ('r', 'p')
             ORDER BY 1, 2
            """;

    private static final String ROUTINES = """
            SELECT n.nspname, p.proname, pg_get_functiondef(p.oid)
              FROM pg_proc p
              JOIN pg_namespace n ON n.oid = p.pronamespace
              JOIN pg_language l ON l.oid = p.prolang
             WHERE p.prokind IN ('f', 'p')
               AND l.lanname NOT IN ('c', 'internal')
               AND n.nspname NOT IN ('pg_catalog', 'information_schema')
               AND NOT EXISTS (SELECT 1 FROM pg_depend d WHERE d.objid = p.oid AND d.deptype = 'e')
             ORDER BY 1, 2, 3
            """;

    private static final String TRIGGERS = """
            SELECT n.nspname, c.relname || '.' || t.tgname, pg_get_triggerdef(t.oid)
              FROM pg_trigger t
              JOIN pg_class c ON c.oid = t.tgrelid
              JOIN pg_namespace n ON n.oid = c.relnamespace
             WHERE NOT t.tgisinternal AND t.tgenabled <> 'D'
             ORDER BY 1, 2
            """;

    private static final String RULES = """
            SELECT n.nspname, c.relname || '.' || r.rulename, pg_get_ruledef(r.oid)
              FROM pg_rewrite r
              JOIN pg_class c ON c.oid = r.ev_class
              JOIN pg_namespace n ON n.oid = c.relnamespace
             WHERE r.rulename <> '_RETURN' AND r.ev_enabled <> 'D'
               AND n.nspname NOT IN ('pg_catalog', 'information_schema')
             ORDER BY 1, 2
            """;

    /**
     * Lists the triggers of one table. A trigger fires in ordinary sessions only if {@code tgenabled} is {@code O}
     * (origin) or {@code A} (always). A function's settings count as part of its body, except the two that observing
     * guards have.
     */
    private static final String TABLE_TRIGGERS = """
            SELECT t.tgname, pg_get_triggerdef(t.oid, true),
                   p.prosrc || COALESCE((SELECT string_agg(setting, ',') FROM unnest(p.proconfig) setting
                                          WHERE NOT p.prosecdef OR setting !~ '^(search_path|lock_timeout)='), ''),
                   t.tgenabled IN ('O', 'A')
              FROM pg_trigger t
              JOIN pg_proc p ON p.oid = t.tgfoid
              JOIN pg_class c ON c.oid = t.tgrelid
              JOIN pg_namespace n ON n.oid = c.relnamespace
             WHERE n.nspname = ? AND c.relname = ?
            """;

    private static final String GUARD_SCHEMA = """
            SELECT f.nspname
              FROM pg_trigger t
              JOIN pg_proc p ON p.oid = t.tgfoid
              JOIN pg_namespace f ON f.oid = p.pronamespace
              JOIN pg_class c ON c.oid = t.tgrelid
              JOIN pg_namespace n ON n.oid = c.relnamespace
             WHERE n.nspname = ? AND c.relname = ? AND t.tgname = 'zz_fencing_guard_update'
            """;

    private static final Pattern TRIGGER =
            Pattern.compile("CREATE TRIGGER \\S+ (.*?) ON .*? (FOR EACH .*) EXECUTE FUNCTION .*", Pattern.DOTALL);

    @Override
    public Dialect dialect() {
        return DialectNames.named("postgresql");
    }

    @Override
    public List<LiveDefinition> definitions(Connection connection) throws SQLException {
        List<LiveDefinition> all = new ArrayList<>();
        all.addAll(CatalogueQuery.definitions(connection, "child", CHILDREN));
        all.addAll(CatalogueQuery.definitions(connection, "view", VIEWS));
        all.addAll(CatalogueQuery.definitions(connection, "routine", ROUTINES));
        all.addAll(CatalogueQuery.definitions(connection, "trigger", TRIGGERS));
        all.addAll(CatalogueQuery.definitions(connection, "rule", RULES));
        return all;
    }

    @Override
    public Optional<List<GuardTrigger>> triggers(Connection connection, LiveTable table) throws SQLException {
        return Optional.of(CatalogueQuery.rows(
                connection, TABLE_TRIGGERS, PostgreSqlCatalogue::trigger, table.schema(), table.name()));
    }

    /** The records are created with the guard's function, which may be earlier on the search path than the table. */
    @Override
    public String recordsSchema(Connection connection, LiveTable table) throws SQLException {
        return CatalogueQuery.texts(connection, GUARD_SCHEMA, table.schema(), table.name()).stream()
                .findFirst()
                .orElse(table.schema());
    }

    @Override
    public String recordedUnit() {
        return "transaction";
    }

    private static GuardTrigger trigger(ResultSet row) throws SQLException {
        Matcher parts = TRIGGER.matcher(row.getString(2));
        boolean known = parts.matches();
        return new GuardTrigger(
                row.getString(1),
                known ? parts.group(1) : "",
                known ? parts.group(2) : "",
                row.getString(3),
                row.getBoolean(4));
    }
}
