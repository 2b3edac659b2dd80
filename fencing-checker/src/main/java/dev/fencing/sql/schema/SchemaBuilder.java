package dev.fencing.sql.schema;

import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Computes a schema by applying changes in order. */
public final class SchemaBuilder {

    private final Schema schema = new Schema();
    private final List<Table> allTables = new ArrayList<>();
    private final Map<String, List<StoredDefinition>> triggersByTable = new HashMap<>();
    private int nextId;

    private SchemaBuilder() {}

    /** Returns a builder that starts from a copy of the given schema. */
    public static SchemaBuilder from(Schema start) {
        SchemaBuilder builder = new SchemaBuilder();
        start.tables.values().forEach(table -> {
            Table copy = table.copy();
            builder.schema.tables.put(copy.id(), copy);
            builder.allTables.add(copy);
            builder.index(copy);
            builder.nextId = Math.max(builder.nextId, copy.id() + 1);
        });
        start.referring.forEach((name, ids) -> builder.schema.referring.put(name, new LinkedHashSet<>(ids)));
        start.views.forEach((name, views) -> builder.schema.views.put(name, new ArrayList<>(views)));
        start.synonyms.forEach((name, synonyms) -> builder.schema.synonyms.put(name, new ArrayList<>(synonyms)));
        start.definitions().forEach(each -> builder.define(start.statement(each)));
        return builder;
    }

    /** Returns a live view of the schema, which reflects later changes too. */
    public Schema schema() {
        return schema;
    }

    /** Returns every table that ever existed, including dropped ones. */
    public List<Table> everyTable() {
        return Collections.unmodifiableList(allTables);
    }

    public void apply(SchemaChange change) {
        if (change instanceof SchemaChange.CreateTable create) {
            create(create);
        } else if (change instanceof SchemaChange.DropTable drop) {
            dropTriggers(drop.table());
            // A foreign table is stored as a synonym of its remote table, so DROP TABLE must remove that too.
            dropSynonym(drop.table());
            schema.tables(drop.table()).forEach(this::drop);
        } else if (change instanceof SchemaChange.RenameTable rename) {
            rename(rename.from(), rename.to());
        } else if (change instanceof SchemaChange.AddColumn add) {
            alterTables(add.table(), t -> t.put(add.column()));
        } else if (change instanceof SchemaChange.DropColumn drop) {
            alterTables(drop.table(), t -> t.drop(drop.column()));
        } else if (change instanceof SchemaChange.RenameColumn rename) {
            alterTables(rename.table(), t -> t.rename(rename.from(), rename.to()));
        } else if (change instanceof SchemaChange.RedefineColumn redefine) {
            alterTables(redefine.table(), t -> t.put(redefined(t, redefine)));
        } else if (change instanceof SchemaChange.AddForeignKey add) {
            alterTables(add.foreignKey().child(), t -> put(t, add.foreignKey()));
        } else if (change instanceof SchemaChange.DropConstraint drop) {
            alterTables(drop.table(), t -> t.dropConstraint(drop.constraint()));
        } else if (change instanceof SchemaChange.DropForeignKeys drop) {
            alterTables(drop.table(), Table::dropForeignKeys);
        } else if (change instanceof SchemaChange.RenameConstraint rename) {
            alterTables(rename.table(), t -> t.renameConstraint(rename.from(), rename.to()));
        } else if (change instanceof SchemaChange.AttachChild attach) {
            alterTables(attach.child(), child -> attach(child, attach.parent()));
        } else if (change instanceof SchemaChange.DetachChild detach) {
            alterTables(
                    detach.child(), child -> schema.tables(detach.parent()).forEach(parent -> detach(child, parent)));
        } else if (change instanceof SchemaChange.CreateView create) {
            dropView(create.view());
            List<Schema.View> views = schema.views.computeIfAbsent(create.view().name(), n -> new ArrayList<>());
            create.branches().forEach(branch -> views.add(new Schema.View(create.view(), branch)));
        } else if (change instanceof SchemaChange.DropView drop) {
            dropView(drop.view());
        } else if (change instanceof SchemaChange.CreateSynonym create) {
            dropSynonym(create.synonym());
            schema.synonyms
                    .computeIfAbsent(create.synonym().name(), n -> new ArrayList<>())
                    .add(new Schema.Synonym(create.synonym(), create.of()));
        } else if (change instanceof SchemaChange.DropSynonym drop) {
            dropSynonym(drop.synonym());
        } else if (change instanceof SchemaChange.Define define) {
            define(define);
        } else if (change instanceof SchemaChange.Undefine drop) {
            undefine(drop);
        } else if (!(change instanceof SchemaChange.ReplaceValues || change instanceof SchemaChange.SwitchTrigger)) {
            // ReplaceValues and SwitchTrigger need no action, because the schema stores neither row values nor whether
            // a trigger is enabled. Any other change should have been handled above.
            throw new AssertionError("unknown change: " + change);
        }
    }

    private void define(SchemaChange.Define statement) {
        StoredDefinition newer = statement.definition();
        schema.statements.put(newer, statement);
        List<StoredDefinition> same = schema.definitions
                .computeIfAbsent(newer.name().name(), n -> new LinkedHashMap<>())
                .computeIfAbsent(newer.key(), k -> new ArrayList<>(1));
        same.removeIf(d -> d.isReplacedBy(newer));
        same.add(newer);
        indexTrigger(newer);
    }

    private void undefine(SchemaChange.Undefine drop) {
        Map<String, List<StoredDefinition>> same =
                schema.definitions.get(drop.name().name());
        if (same != null) {
            same.values().forEach(definitions -> definitions.removeIf(d -> d.isDroppedBy(drop)));
            same.values().removeIf(List::isEmpty);
        }
    }

    private void indexTrigger(StoredDefinition definition) {
        definition
                .on()
                .ifPresent(on -> triggersByTable
                        .computeIfAbsent(on.name(), n -> new ArrayList<>())
                        .add(definition));
        definition
                .calls()
                .ifPresent(function -> schema.callers
                        .computeIfAbsent(function.name(), n -> new ArrayList<>())
                        .add(definition));
    }

    private static void detach(Table child, Table parent) {
        child.parents.remove(parent.id());
        parent.children.remove(child.id());
    }

    private void create(SchemaChange.CreateTable create) {
        Optional<Table> existing = bestMatch(create.table());
        if (create.onlyIfMissing() && existing.filter(Table::created).isPresent()) {
            return;
        }
        Table table = existing.orElseGet(() -> newTable(create.table()));
        boolean known = create.columnsKnown();
        List<Column> copied = new ArrayList<>();
        for (TableName source : create.copied()) {
            Optional<Table> from = schema.tables(source).stream().findFirst();
            known &= from.filter(Table::columnsKnown).isPresent();
            from.ifPresent(f -> copied.addAll(f.columns()));
        }
        table.created(known);
        copied.forEach(table::put);
        create.columns().forEach(table::put);
        create.foreignKeys().forEach(key -> put(table, key));
        create.parents().forEach(parent -> attach(table, parent));
    }

    /** Drops the triggers and rules of a dropped table. */
    @SuppressWarnings("ReferenceEquality") // a redefinition may be equal to the definition that it replaces
    private void dropTriggers(TableName table) {
        triggersByTable.getOrDefault(table.name(), new ArrayList<>()).removeIf(definition -> {
            boolean fires = definition.on().filter(table::matches).isPresent();
            if (fires) {
                schema.definitions
                        .getOrDefault(definition.name().name(), Map.of())
                        .getOrDefault(definition.key(), new ArrayList<>())
                        .removeIf(other -> other == definition);
            }
            return fires;
        });
    }

    private void drop(Table table) {
        schema.tables.remove(table.id());
        unindex(table);
        table.parents.forEach(p -> schema.table(p).ifPresent(t -> t.children.remove(table.id())));
        table.children.forEach(c -> schema.table(c).ifPresent(t -> t.parents.remove(table.id())));
    }

    private void rename(TableName from, TableName to) {
        List<Schema.View> views = schema.views.getOrDefault(from.name(), new ArrayList<>()).stream()
                .filter(v -> v.name().matches(from))
                .toList();
        if (!views.isEmpty()) {
            views.forEach(view -> {
                schema.views.getOrDefault(from.name(), new ArrayList<>()).remove(view);
                schema.views.computeIfAbsent(to.name(), n -> new ArrayList<>()).add(new Schema.View(to, view.query()));
            });
            return;
        }
        alterTables(from, table -> {
            unindex(table);
            table.rename(to);
            index(table);
        });
    }

    private void put(Table table, ForeignKey key) {
        table.put(key);
        schema.referring
                .computeIfAbsent(key.parent().name(), n -> new LinkedHashSet<>())
                .add(table.id());
    }

    private void attach(Table child, TableName parent) {
        alterTables(parent, p -> {
            if (p != child) {
                child.attach(p);
            }
        });
    }

    private static Column redefined(Table table, SchemaChange.RedefineColumn redefine) {
        Column old = table.column(redefine.column())
                .orElseGet(() -> new Column(redefine.column(), DataType.UNKNOWN, false, false));
        Column typed = redefine.type().map(old::typed).orElse(old);
        return redefine.nullable().map(typed::nullable).orElse(typed);
    }

    /**
     * Applies a change to the tables with this name. If there is none, the table is added first: it is assumed to have
     * been created outside the analysed SQL.
     */
    private void alterTables(TableName name, Consumer<Table> change) {
        List<Table> named = schema.tables(name);
        (named.isEmpty() ? List.of(newTable(name)) : named).forEach(change);
    }

    private Optional<Table> bestMatch(TableName name) {
        List<Table> named = schema.tables(name);
        return named.stream()
                .filter(t -> t.name().equals(name))
                .findFirst()
                .or(() -> named.stream().findFirst());
    }

    private Table newTable(TableName name) {
        Table table = new Table(nextId++, name);
        schema.tables.put(table.id(), table);
        allTables.add(table);
        index(table);
        return table;
    }

    private void index(Table table) {
        schema.tablesByName
                .computeIfAbsent(table.name().name(), n -> new ArrayList<>())
                .add(table);
    }

    private void unindex(Table table) {
        remove(schema.tablesByName, table.name(), table::equals);
    }

    private void dropView(TableName name) {
        remove(schema.views, name, view -> view.name().matches(name));
    }

    private void dropSynonym(TableName name) {
        remove(schema.synonyms, name, synonym -> synonym.name().matches(name));
    }

    /** Removes objects from an index by name, and the name with the last of them. */
    private static <T> void remove(Map<String, List<T>> index, TableName name, Predicate<T> removed) {
        List<T> same = index.getOrDefault(name.name(), new ArrayList<>());
        same.removeIf(removed);
        if (same.isEmpty()) {
            index.remove(name.name());
        }
    }
}
