package dev.fencing.database;

import dev.fencing.guard.GuardedTable;
import dev.fencing.rule.Finding;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.table.Declarations;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a live database holds of the declared tables, and all in it that can write them, as SQL text with names in place
 * of files.
 */
public final class LiveSchema {

    private final Map<GuardedTable, List<LiveTable>> tables;
    private final Map<String, String> texts;
    private final Dialect dialect;
    private final List<String> unread;
    private final InstalledGuards guards;
    private final List<Hidden> hidden;
    private final List<StorageEngine> engines;

    private LiveSchema(
            Map<GuardedTable, List<LiveTable>> tables,
            Map<String, String> texts,
            Dialect dialect,
            List<String> unread,
            InstalledGuards guards,
            List<Hidden> hidden,
            List<StorageEngine> engines) {
        this.tables = tables;
        this.texts = texts;
        this.dialect = dialect;
        this.unread = List.copyOf(unread);
        this.guards = guards;
        this.hidden = List.copyOf(hidden);
        this.engines = List.copyOf(engines);
    }

    /**
     * Reads the database that a connection leads to, and changes nothing in it.
     *
     * @throws SQLException if the database cannot be asked
     */
    public static LiveSchema read(Connection connection, Declarations declarations) throws SQLException {
        Catalogue catalogue = Catalogue.of(connection);
        TableReader reader = new TableReader(connection);
        Map<GuardedTable, List<LiveTable>> tables = new LinkedHashMap<>();
        List<Definition> definitions = new ArrayList<>();
        InstalledGuards guards = new InstalledGuards();
        Set<String> schemas = new HashSet<>();
        List<StorageEngine> engines = new ArrayList<>();
        for (GuardedTable declared : GuardedTable.of(declarations)) {
            List<LiveTable> found = reader.tables(declared);
            tables.put(declared, found);
            for (LiveTable table : found) {
                definitions.add(table.definition());
                schemas.add(table.schema());
                guards.compare(declared, table, catalogue.dialect().id(), catalogue.triggers(connection, table));
                catalogue
                        .nonTransactionalEngine(connection, table)
                        .ifPresent(name -> engines.add(new StorageEngine(declared, table, name)));
            }
        }
        definitions.addAll(catalogue.definitions(connection));
        return new LiveSchema(
                tables,
                texts(definitions),
                catalogue.dialect(),
                catalogue.unread(connection),
                guards,
                catalogue.hidden(connection, schemas),
                engines);
    }

    /** The texts by their paths; definitions of one name, as overloaded routines are, get a number. */
    private static Map<String, String> texts(List<Definition> definitions) {
        Map<String, String> texts = new LinkedHashMap<>();
        Map<String, Integer> seen = new HashMap<>();
        for (Definition definition : definitions) {
            int number = seen.merge(definition.path(), 1, Integer::sum);
            String path =
                    number == 1 ? definition.path() : definition.path().replaceFirst("[.]sql$", "-" + number + ".sql");
            texts.put(path, definition.sql() + "\n");
        }
        return texts;
    }

    /** The declared tables and what was found of each: none, one, or several in as many schemas. */
    Map<GuardedTable, List<LiveTable>> tables() {
        return tables;
    }

    /** All definitions, tables first. */
    public List<SqlSource> sources() {
        return texts.entrySet().stream()
                .map(text -> new SqlSource(text.getKey(), SqlText.of(text.getValue()), dialect))
                .toList();
    }

    /** The text of each definition, by what reports call its place. */
    public Map<String, String> texts() {
        return Map.copyOf(texts);
    }

    /** What may write a table and cannot be read, each with the reason. */
    public List<String> unread() {
        return unread;
    }

    /** Returns a finding for each kind of definition that the connection cannot read. */
    public List<Finding> hidden() {
        return hidden.stream().map(Hidden::finding).toList();
    }

    /** Returns a finding for each table that cannot roll back. */
    public List<Finding> nonTransactionalTables() {
        return engines.stream().map(StorageEngine::finding).toList();
    }

    /** Returns a note for each table whose guards are absent, outdated or unreadable. */
    public List<String> guardNotes() {
        return guards.notes();
    }

    /** Returns a finding for each table whose guards are incomplete, disabled or changed. */
    public List<Finding> brokenGuards() {
        return guards.findings();
    }
}
