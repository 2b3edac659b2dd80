package dev.fencing.sql.schema;

import dev.fencing.sql.tables.TableName;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A table, as defined by the statements analysed so far. A renamed table remains the same object, with the same id.
 *
 * <p>A table is modified only by the {@link SchemaBuilder} that created it.
 */
public final class Table {

    private final int id;
    private TableName name;
    private boolean created;
    private boolean columnsKnown;
    private final Set<TableName> names = new LinkedHashSet<>();
    private final Map<String, Column> columns = new LinkedHashMap<>();
    private final Map<String, ForeignKey> foreignKeys = new LinkedHashMap<>();

    /** For each duplicated foreign key name, the last numeric suffix that was used to make it unique. */
    private final Map<String, Integer> lastSuffixes = new HashMap<>();

    final Set<Integer> parents = new LinkedHashSet<>();
    final Set<Integer> children = new LinkedHashSet<>();
    private final Set<Integer> everParents = new LinkedHashSet<>();

    Table(int id, TableName name) {
        this.id = id;
        this.name = name;
        this.names.add(name);
    }

    Table copy() {
        Table copy = new Table(id, name);
        copy.created = created;
        copy.columnsKnown = columnsKnown;
        copy.names.addAll(names);
        copy.columns.putAll(columns);
        copy.foreignKeys.putAll(foreignKeys);
        copy.lastSuffixes.putAll(lastSuffixes);
        copy.parents.addAll(parents);
        copy.children.addAll(children);
        copy.everParents.addAll(everParents);
        return copy;
    }

    /** Returns an id that is unique in the schema. The same sequence of schema changes always gives the same ids. */
    public int id() {
        return id;
    }

    public TableName name() {
        return name;
    }

    /** Returns every name that the table has had, oldest first. */
    public Collection<TableName> names() {
        return Collections.unmodifiableSet(names);
    }

    /**
     * Returns the ids of this table's current and former parents, oldest first. A parent is a table of which it is a
     * partition, or from which it inherits.
     */
    public Collection<Integer> everParents() {
        return Collections.unmodifiableSet(everParents);
    }

    /**
     * Returns whether the analysed SQL contains the table's CREATE TABLE. If not, the table is known only from
     * statements that change it.
     */
    public boolean created() {
        return created;
    }

    /** Returns whether {@link #columns()} is complete. */
    public boolean columnsKnown() {
        return columnsKnown;
    }

    /** Returns the known columns in order. */
    public List<Column> columns() {
        return List.copyOf(columns.values());
    }

    public Optional<Column> column(String column) {
        return Optional.ofNullable(columns.get(column));
    }

    /** Returns the foreign keys that this table declares. */
    public Collection<ForeignKey> foreignKeys() {
        return Collections.unmodifiableCollection(foreignKeys.values());
    }

    /** Returns the column names in order, if all are known. */
    Optional<List<String>> columnNames() {
        return columnsKnown ? Optional.of(List.copyOf(columns.keySet())) : Optional.empty();
    }

    void created(boolean allColumnsKnown) {
        created = true;
        columnsKnown = allColumnsKnown;
        columns.clear();
        foreignKeys.clear();
    }

    void rename(TableName other) {
        name = other;
        names.add(other);
    }

    void attach(Table parent) {
        parents.add(parent.id);
        everParents.add(parent.id);
        parent.children.add(id);
    }

    void put(Column column) {
        columns.put(column.name(), column);
    }

    void drop(String column) {
        columns.remove(column);
    }

    /** Renames a column, keeping its position. */
    void rename(String from, String to) {
        if (!columns.containsKey(from)) {
            put(new Column(to, DataType.UNKNOWN, false, false));
            return;
        }
        List<Column> all = columns();
        columns.clear();
        for (Column column : all) {
            put(column.name().equals(from) ? column.named(to) : column);
        }
    }

    /** Adds a foreign key. A duplicate name gets a numeric suffix, as it would in the database. */
    void put(ForeignKey key) {
        String free = key.name();
        while (foreignKeys.containsKey(free)) {
            free = key.name() + lastSuffixes.merge(key.name(), 1, Integer::sum);
        }
        foreignKeys.put(free, key.named(free));
    }

    void dropConstraint(String constraint) {
        foreignKeys.remove(constraint);
    }

    void dropForeignKeys() {
        foreignKeys.clear();
    }

    void renameConstraint(String from, String to) {
        ForeignKey key = foreignKeys.remove(from);
        if (key != null) {
            foreignKeys.put(to, key.named(to));
        }
    }
}
