package dev.fencing.database.live;

import dev.fencing.database.guards.GuardVersion;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.Declarations;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What was read from a live database: the declared fenced and claim tables, and the triggers, routines and views that
 * can write them. Each object is held as DDL under a made-up file path, so that it can be checked like a file.
 */
public final class LiveSchema {

    private final Map<GuardedTable, List<LiveTable>> tables = new LinkedHashMap<>();
    private final Map<String, String> texts;
    private final Dialect dialect;
    private final List<String> unread;
    private final InstalledGuards guards = new InstalledGuards();
    private final List<Finding> findings = new ArrayList<>();
    private final List<LiveGuards> modes = new ArrayList<>();

    private LiveSchema(Connection connection, Declarations declarations) throws SQLException {
        Catalogue catalogue = Catalogue.of(connection);
        LiveTableReader reader = new LiveTableReader(connection);
        List<LiveDefinition> definitions = new ArrayList<>();
        Set<String> schemas = new HashSet<>();
        for (GuardedTable declared : GuardedTable.of(declarations)) {
            List<LiveTable> found = reader.tables(declared);
            tables.put(declared, found);
            for (LiveTable table : found) {
                definitions.add(table.definition());
                schemas.add(table.schema());
                Optional<GuardVersion> version = guards.compare(
                        declared, table, catalogue.dialect().id(), catalogue.triggers(connection, table));
                if (version.isPresent()) {
                    for (Definers.Problem problem : catalogue.definerProblems(connection, table)) {
                        guards.report(declared, table, problem);
                    }
                    LiveGuards.read(
                                    connection,
                                    catalogue,
                                    declared,
                                    table,
                                    version.get(),
                                    note -> guards.note(table, note))
                            .ifPresent(modes::add);
                }
                catalogue
                        .nonTransactionalEngine(connection, table)
                        .ifPresent(name -> findings.add(nonTransactional(declared, table, name)));
            }
        }
        definitions.addAll(catalogue.definitions(connection));
        this.texts = texts(definitions);
        this.dialect = catalogue.dialect();
        this.unread = List.copyOf(catalogue.unread(connection));
        findings.addAll(catalogue.unreadableDefinitions(connection, schemas));
    }

    /**
     * Reads the declared tables, and the objects that can write them, from a database. Changes nothing in it.
     *
     * @throws SQLException if a query fails
     */
    public static LiveSchema read(Connection connection, Declarations declarations) throws SQLException {
        return new LiveSchema(connection, declarations);
    }

    /**
     * Returns the SQL of each definition by its report path. If several have the same path, as overloaded routines do,
     * the later paths are numbered: {@code f.sql}, {@code f-2.sql}.
     */
    private static Map<String, String> texts(List<LiveDefinition> definitions) {
        Map<String, String> texts = new LinkedHashMap<>();
        Map<String, Integer> seen = new HashMap<>();
        for (LiveDefinition definition : definitions) {
            int number = seen.merge(definition.path(), 1, Integer::sum);
            String path =
                    number == 1 ? definition.path() : definition.path().replaceFirst("[.]sql$", "-" + number + ".sql");
            texts.put(path, definition.sql() + "\n");
        }
        return texts;
    }

    /** Returns the finding for a storage engine without transactions, such as MyISAM. */
    private static Finding nonTransactional(GuardedTable declared, LiveTable table, String engine) {
        String message = table.tableName() + " uses the " + engine
                + " engine, which cannot roll back, so the writes of a stale worker persist.";
        String remedy = "ALTER TABLE " + LiveColumn.quoted(table.name(), table.quote()) + " ENGINE = InnoDB;";
        return table.finding(Rule.NonTransactionalTable, declared, 0, "CREATE TABLE".length(), message, remedy);
    }

    /**
     * Returns the live tables that match each declared table. A declared table may have no match, or one in each of
     * several schemas.
     */
    Map<GuardedTable, List<LiveTable>> tables() {
        return tables;
    }

    /** Returns the schemas in which the declared tables were found, as the database spells them. */
    public List<String> schemas() {
        return tables.values().stream()
                .flatMap(List::stream)
                .map(LiveTable::schema)
                .distinct()
                .toList();
    }

    public String dialectId() {
        return dialect.id();
    }

    /** Returns the DDL of every object that was read, as SQL to check. Tables come first. */
    public List<SqlSource> sources() {
        return texts.entrySet().stream()
                .map(text -> new SqlSource(text.getKey(), SqlText.of(text.getValue()), dialect))
                .toList();
    }

    /** Returns the DDL of each database object, keyed by the made-up file path under which reports show it. */
    public Map<String, String> texts() {
        return Map.copyOf(texts);
    }

    /** Returns a message for each object that may write a table but has no readable SQL, such as an H2 Java trigger. */
    public List<String> unread() {
        return unread;
    }

    /** Returns a note for each table whose guards are absent, outdated or unreadable. */
    public List<String> guardNotes() {
        return guards.notes();
    }

    /** Returns the mode and the records of each table whose guards are intact. */
    public List<LiveGuards> intactGuards() {
        return List.copyOf(modes);
    }

    /**
     * Returns a finding for each table whose guards are incomplete, disabled or changed, or refuse its requests, for
     * each table whose storage engine cannot roll back, and for each group of objects, such as triggers, that the user
     * lacks the privileges to read.
     */
    public List<Finding> findings() {
        return Stream.concat(guards.findings().stream(), findings.stream()).toList();
    }
}
