package dev.fencing.sqlrules.context;

import dev.fencing.sql.schema.AffectedTable;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaBuilder;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Maps the tables of a schema to the declared tables. For example, after {@code inventory} is renamed to {@code stock},
 * the declaration of {@code inventory} applies to {@code stock}, until another table is named {@code inventory}.
 */
public final class TableResolver {

    private final DeclaredTables tables;

    /**
     * Maps the id of a table in the schema to the declarations that match any name it ever has. A table keeps its id
     * when it is renamed.
     */
    private final Map<Integer, Set<DeclaredTable>> everNamed = new HashMap<>();

    /** Maps the id of a table in the schema to its definition after the last statement. */
    private final Map<Integer, Table> finalState = new HashMap<>();

    /** Creates a resolver for scripts that start from the schema {@code initial}. */
    public TableResolver(DeclaredTables tables, List<ParsedScript> scripts, Schema initial) {
        this.tables = tables;
        for (Table table : everyTable(scripts, initial)) {
            finalState.put(table.id(), table);
            for (TableName name : table.names()) {
                for (DeclaredTable declared : tables.named(name)) {
                    everNamed
                            .computeIfAbsent(table.id(), id -> new LinkedHashSet<>())
                            .add(declared);
                }
            }
        }
    }

    /** Most scripts are single statements in code, for which a copy of the schema would be most of the work. */
    private static Collection<Table> everyTable(List<ParsedScript> scripts, Schema initial) {
        if (scripts.stream().allMatch(script -> script.schemaSteps().isEmpty())) {
            return initial.tables();
        }
        SchemaBuilder builder = SchemaBuilder.from(initial);
        for (ParsedScript script : scripts) {
            script.schemaSteps().forEach(step -> step.changes().forEach(builder::apply));
        }
        return builder.everyTable();
    }

    /** Returns the declarations that apply to a table of the schema. */
    public List<DeclaredTable> declared(Table table, Schema schema) {
        List<DeclaredTable> direct = tables.named(table.name());
        if (!direct.isEmpty()) {
            return direct;
        }
        return everNamed.getOrDefault(table.id(), Set.of()).stream()
                .filter(declared -> schema.tables(declared.name()).isEmpty())
                .toList();
    }

    /**
     * Returns the declarations that apply to a table now, or else those that will apply after later migrations. For
     * example, rows written to {@code inventory_new} end up in a declared table if it is later renamed to
     * {@code inventory}, or attached to it as a partition.
     */
    public List<DeclaredTable> declaredNowOrLater(Table table, Schema schema) {
        List<DeclaredTable> now = declared(table, schema);
        Table atEnd = finalState.get(table.id());
        if (!now.isEmpty() || atEnd == null) {
            return now;
        }
        Set<DeclaredTable> later = new LinkedHashSet<>();
        for (TableName name : atEnd.names()) {
            if (!table.names().contains(name)) {
                later.addAll(tables.named(name));
            }
        }
        for (int parentId : atEnd.everParents()) {
            if (!table.everParents().contains(parentId)) {
                schema.table(parentId).ifPresent(parent -> later.addAll(declared(parent, schema)));
            }
        }
        return List.copyOf(later);
    }

    /** Returns the declared tables that a write to this name reaches, directly or through views and synonyms. */
    public List<WrittenTable> written(TableName name, Schema schema) {
        List<DeclaredTable> direct = tables.named(name);
        if (!direct.isEmpty() || !schema.knows(name)) {
            return direct.stream().map(WrittenTable::direct).toList();
        }
        return schema.allReached(name, reached -> !declared(reached, schema).isEmpty()).stream()
                .flatMap(reached -> declared(reached, schema).stream()
                        .map(table -> new WrittenTable(table, name, reached.shows(table.epochColumn()))))
                .distinct()
                .toList();
    }

    /**
     * Returns every name through which a statement may write a declared table: the table's own name, its views and
     * synonyms, and the tables that its foreign keys refer to. The names have no schema prefix.
     */
    public static Set<String> relevantNames(DeclaredTables tables, Schema schema) {
        Set<String> names = new HashSet<>(tables.names());
        TableResolver resolver = new TableResolver(tables, List.of(), schema);
        for (String name : schema.names()) {
            TableName table = TableName.of(name);
            if (!resolver.written(table, schema).isEmpty()
                    || schema.exceedsLimit(table)
                    || schema.referringTo(table).stream()
                            .anyMatch(child -> !resolver.declared(child, schema).isEmpty())) {
                names.add(name);
            }
        }
        return names;
    }

    private List<DeclaredTable> declared(AffectedTable reached, Schema schema) {
        return reached.table()
                .map(table -> declaredNowOrLater(table, schema))
                .orElseGet(() -> tables.named(reached.name()));
    }
}
