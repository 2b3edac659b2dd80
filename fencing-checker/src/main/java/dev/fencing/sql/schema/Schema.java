package dev.fencing.sql.schema;

import dev.fencing.sql.Limit;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The tables, views, synonyms, routines, triggers and rules defined by the analysed statements. */
public final class Schema {

    final Map<Integer, Table> tables = new LinkedHashMap<>();
    final Map<String, List<Table>> tablesByName = new HashMap<>();
    /** Maps a table name to the ids of the tables that have, or once had, a foreign key to it. */
    final Map<String, Set<Integer>> referring = new HashMap<>();

    final Map<String, List<View>> views = new HashMap<>();
    final Map<String, List<Synonym>> synonyms = new HashMap<>();
    /** Routines, triggers and rules, by unqualified name and then by {@link StoredDefinition#key}. */
    final Map<String, Map<String, List<StoredDefinition>>> definitions = new LinkedHashMap<>();

    /** Maps the unqualified name of a function to the triggers that call it. */
    final Map<String, List<StoredDefinition>> callers = new HashMap<>();

    /** The statement that made each definition. */
    final IdentityHashMap<StoredDefinition, SchemaChange.Define> statements = new IdentityHashMap<>();

    /** A view. One that is defined by a writable UNION ALL has one entry per SELECT. */
    record View(TableName name, ViewQuery query) {}

    record Synonym(TableName name, TableName of) {}

    Schema() {}

    /** Returns an empty schema. */
    public static Schema unknown() {
        return new Schema();
    }

    /** Returns every table that was created or altered, and not dropped. */
    public Collection<Table> tables() {
        return Collections.unmodifiableCollection(tables.values());
    }

    /** Returns the tables that a name may refer to. A name without a schema may match tables in several schemas. */
    public List<Table> tables(TableName written) {
        return tablesByName.getOrDefault(written.name(), List.of()).stream()
                .filter(t -> t.name().matches(written))
                .toList();
    }

    public Optional<Table> table(int id) {
        return Optional.ofNullable(tables.get(id));
    }

    /**
     * Returns the tables that have a foreign key to {@code parent}, the tables that have a foreign key to those, and so
     * on.
     */
    public List<Table> referringTo(TableName parent) {
        List<Table> found = new ArrayList<>();
        Set<Integer> seen = new HashSet<>();
        Deque<TableName> open = new ArrayDeque<>(List.of(parent));
        while (!open.isEmpty()) {
            TableName next = open.remove();
            for (int id : referring.getOrDefault(next.name(), Set.of())) {
                Optional<Table> refers = table(id)
                        .filter(t -> t.foreignKeys().stream()
                                .anyMatch(k -> k.parent().matches(next)));
                if (refers.isPresent() && seen.add(id)) {
                    found.add(refers.get());
                    open.add(refers.get().name());
                }
            }
        }
        return found;
    }

    /** Returns the routines, triggers and rules that have not been dropped. */
    public List<StoredDefinition> definitions() {
        return definitions.values().stream()
                .flatMap(same -> same.values().stream())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the statement that made one of the {@link #definitions()}. */
    public SchemaChange.Define statement(StoredDefinition definition) {
        return Objects.requireNonNull(statements.get(definition));
    }

    /** Returns whether this definition is still current: neither dropped nor replaced. */
    @SuppressWarnings("ReferenceEquality") // a redefinition may be equal to the definition that it replaces
    public boolean has(StoredDefinition definition) {
        return definitions
                .getOrDefault(definition.name().name(), Map.of())
                .getOrDefault(definition.key(), List.of())
                .stream()
                .anyMatch(d -> d == definition);
    }

    /** Returns whether any trigger calls the function. */
    public boolean isTriggered(TableName function) {
        return callers.getOrDefault(function.name(), List.of()).stream()
                .anyMatch(d -> d.calls().filter(function::matches).isPresent() && has(d));
    }

    /** Returns whether the name belongs to a known table, view or synonym. */
    public boolean knows(TableName written) {
        return tablesByName.containsKey(written.name())
                || views.containsKey(written.name())
                || synonyms.containsKey(written.name());
    }

    /** Returns the unqualified, lower-case names of the known tables, views and synonyms. */
    public Set<String> names() {
        Set<String> names = new HashSet<>(tablesByName.keySet());
        names.addAll(views.keySet());
        names.addAll(synonyms.keySet());
        return names;
    }

    /**
     * Returns the tables that a write to this name affects and that match the predicate. The search starts at the name
     * and follows views and synonyms. A write to a partition or an inheriting table also affects its parents, and a
     * write to a parent affects its children.
     */
    public List<AffectedTable> allReached(TableName written, Predicate<AffectedTable> predicate) {
        return search(written, predicate, new ArrayDeque<>());
    }

    /**
     * Returns whether the name leads through more levels of views, synonyms or partitions than
     * {@link Limit#ALIAS_DEPTH} allows.
     */
    public boolean exceedsLimit(TableName written) {
        if (tables.size() + views.size() + synonyms.size() < Limit.ALIAS_DEPTH.value()) {
            return false;
        }
        Deque<AffectedTable> open = new ArrayDeque<>();
        return search(written, any -> false, open).isEmpty() && !open.isEmpty();
    }

    /**
     * Searches the tables that a write to the name affects, breadth first, and does not continue past a match. Entries
     * beyond the depth limit remain in {@code open}.
     */
    private List<AffectedTable> search(
            TableName written, Predicate<AffectedTable> predicate, Deque<AffectedTable> open) {
        List<AffectedTable> matches = new ArrayList<>();
        VisitedRelations visits = new VisitedRelations();
        Set<Integer> ancestors = new HashSet<>();
        open.add(new AffectedTable(written, Optional.empty(), Optional.empty()));
        // Allow one step more than the limit, because looking up the table for a name takes a step too.
        for (int depth = 0; depth <= Limit.ALIAS_DEPTH.value() + 1 && !open.isEmpty(); depth++) {
            for (int left = open.size(); left > 0; left--) {
                AffectedTable next = visits.admit(open.remove()).orElse(null);
                if (next == null || (next.table().isEmpty() && follow(next, open))) {
                    continue;
                }
                if (predicate.test(next)) {
                    matches.add(next);
                } else if (next.table().isPresent()) {
                    relatives(next, ancestors, open);
                }
            }
        }
        return matches;
    }

    /**
     * Adds to {@code open} what a name refers to: its tables, the target of a synonym, or the tables that a view
     * selects from. Returns false if the schema does not know the name.
     */
    private boolean follow(AffectedTable name, Deque<AffectedTable> open) {
        List<Table> named = tables(name.name());
        for (Table table : named) {
            open.add(new AffectedTable(table.name(), Optional.of(table), name.through()));
        }
        boolean known = !named.isEmpty();
        for (Synonym synonym : synonyms.getOrDefault(name.name().name(), List.of())) {
            if (synonym.name().matches(name.name())) {
                open.add(new AffectedTable(synonym.of(), Optional.empty(), name.through()));
                known = true;
            }
        }
        for (View view : views.getOrDefault(name.name().name(), List.of())) {
            if (view.name().matches(name.name())) {
                view.query().from().forEach(from -> open.add(through(view, from, name)));
                known = true;
            }
        }
        return known;
    }

    private AffectedTable through(View view, ViewQuery.From from, AffectedTable name) {
        Optional<List<String>> columns =
                tables(from.table()).stream().findFirst().flatMap(Table::columnNames);
        AffectedTable.View step = new AffectedTable.View(view.query(), from, columns, name.through());
        return new AffectedTable(from.table(), Optional.empty(), Optional.of(step));
    }

    private void relatives(AffectedTable reached, Set<Integer> ancestors, Deque<AffectedTable> open) {
        Table table = reached.table().orElseThrow();
        // If this table was reached as the parent of a partition, skip its children: a write to one partition does not
        // affect the others.
        Set<Integer> children = ancestors.contains(table.id()) ? Set.of() : table.children;
        ancestors.addAll(table.parents);
        Stream.concat(table.parents.stream(), children.stream())
                .flatMap(id -> table(id).stream())
                .forEach(relative ->
                        open.add(new AffectedTable(relative.name(), Optional.of(relative), reached.through())));
    }
}
