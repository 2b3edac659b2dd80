package dev.fencing.java.program.mapping;

import dev.fencing.finding.Indirection;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.context.Modification;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Determines which fenced tables the database writes, through foreign keys and triggers, when a library writes. */
public final class IndirectEntities {

    /** A library finds the row by its key, and so leaves the key alone. */
    private static final Modification UPDATE = Modification.update(List.of(), false);

    private final FencedEntities entities;
    private final IndirectWriteFinder writes;

    public IndirectEntities(FencedEntities entities, IndirectWriteFinder writes) {
        this.entities = entities;
        this.writes = writes;
    }

    /** Whether no foreign key or trigger leads to a fenced table. */
    public boolean isEmpty() {
        return writes.isEmpty();
    }

    /** Returns the tables that a method such as {@code deleteById} leads to when it writes a table. */
    public Map<FencedTable, Indirection> ofCall(TableName table, String method) {
        return writes.of(table, modifications(method));
    }

    /** The same for an entity, and for those that JPA saves or deletes with it. */
    public Map<FencedTable, Indirection> ofCall(Entity entity, String method) {
        Map<FencedTable, Indirection> reached = new LinkedHashMap<>();
        List<Modification> modifications = modifications(method);
        add(entity.tables(), modifications, reached);
        Cascade cascade = modifications.contains(Modification.DELETE) ? Cascade.DELETE : Cascade.SAVE;
        addCascades(entities.attributes(entity), cascade, modifications, reached);
        return reached;
    }

    /** Returns the tables that dirty checking leads to after an attribute has changed; any, if none is given. */
    Map<FencedTable, Indirection> changed(Entity entity, Optional<Attribute> changed, BooleanSupplier addsChild) {
        if (writes.isEmpty()
                || changed.filter(each -> !entities.maps(entity, each)).isPresent()) {
            return Map.of();
        }
        Map<FencedTable, Indirection> reached = new LinkedHashMap<>();
        if (changed.filter(Attribute::isInverse).isEmpty()) {
            add(entity.rows(), List.of(UPDATE), reached);
        }
        List<Attribute> attributes = changed.map(List::of).orElseGet(() -> entities.attributes(entity));
        addCascades(
                attributes.stream()
                        .filter(each -> each.has("orphanRemoval", "true"))
                        .toList(),
                Cascade.DELETE,
                List.of(Modification.DELETE),
                reached);
        Map<FencedTable, Indirection> byNewChild = new LinkedHashMap<>();
        addCascades(attributes, Cascade.SAVE, List.of(Modification.INSERT), byNewChild);
        if (!byNewChild.isEmpty() && addsChild.getAsBoolean()) {
            byNewChild.forEach((table, how) -> reached.merge(table, how, Indirection::and));
        }
        return reached;
    }

    private void addCascades(
            List<Attribute> start, Cascade cascade, List<Modification> changes, Map<FencedTable, Indirection> into) {
        Set<String> visited = new HashSet<>();
        for (Deque<Attribute> pending = new ArrayDeque<>(start); !pending.isEmpty(); ) {
            Attribute attribute = pending.pop();
            for (Entity target : attribute.cascades(cascade) ? entities.of(attribute.target()) : List.<Entity>of()) {
                if (visited.add(target.className())) {
                    add(target.tables(), changes, into);
                    pending.addAll(entities.attributes(target));
                }
            }
        }
    }

    private void add(List<TableName> tables, List<Modification> changes, Map<FencedTable, Indirection> into) {
        tables.forEach(
                each -> writes.of(each, changes).forEach((table, how) -> into.merge(table, how, Indirection::and)));
    }

    /** Every library names these methods after SQL's verbs, or after JPA's. Any other may insert or update. */
    private static List<Modification> modifications(String method) {
        // The rest of a derived name, as in findByDeleted, is about columns.
        String verb = method.replaceFirst("By[A-Z].*", "").toLowerCase(Locale.ROOT);
        if (Stream.of("delete", "remove", "truncate").anyMatch(verb::contains)) {
            return List.of(Modification.DELETE);
        }
        boolean inserts = verb.contains("insert") || verb.contains("persist");
        boolean updates = verb.contains("update");
        return inserts == updates || verb.contains("save")
                ? List.of(Modification.INSERT, UPDATE)
                : List.of(inserts ? Modification.INSERT : UPDATE);
    }
}
