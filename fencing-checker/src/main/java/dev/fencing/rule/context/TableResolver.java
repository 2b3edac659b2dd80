package dev.fencing.rule.context;

import dev.fencing.rule.parse.ParsedScript;
import dev.fencing.schema.Reached;
import dev.fencing.schema.Schema;
import dev.fencing.schema.SchemaBuilder;
import dev.fencing.schema.Table;
import dev.fencing.table.TableName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Maps the tables of a schema to the declared tables. A renamed table remains the declared table until another table
 * takes its name.
 */
public final class TableResolver {

    private final DeclaredTables tables;

    /**
     * For each table id, the declared tables whose name that table has at some point in the scripts, before or after a
     * rename.
     */
    private final Map<Integer, Set<DeclaredTable>> everNamed = new HashMap<>();

    /** By table id, the state of the table after the last statement. */
    private final Map<Integer, Table> finalState = new HashMap<>();

    /** Creates a resolver for scripts that start from the schema {@code initial}. */
    public TableResolver(DeclaredTables tables, List<ParsedScript> scripts, Schema initial) {
        this.tables = tables;
        SchemaBuilder builder = SchemaBuilder.from(initial);
        for (ParsedScript script : scripts) {
            script.schemaSteps().forEach(step -> step.changes().forEach(builder::apply));
        }
        for (Table table : builder.everyTable()) {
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
     * Returns the declarations that apply to a table now or later. If a table later replaces a declared table or
     * becomes its partition, the rows written to it now end up in the declared table.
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
        return schema.reached(name, reached -> !declared(reached, schema).isEmpty()).stream()
                .flatMap(reached -> declared(reached, schema).stream()
                        .map(table -> new WrittenTable(table, name, reached.shows(table.epochColumn()))))
                .toList();
    }

    /** Returns every name through which a statement can write a declared table, without schema names. */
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

    private List<DeclaredTable> declared(Reached reached, Schema schema) {
        return reached.table()
                .map(table -> declaredNowOrLater(table, schema))
                .orElseGet(() -> tables.named(reached.name()));
    }
}
