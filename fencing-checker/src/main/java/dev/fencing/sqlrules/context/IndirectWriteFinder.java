package dev.fencing.sqlrules.context;

import dev.fencing.finding.Indirection;
import dev.fencing.sql.schema.ForeignKey;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.Reactions.Reaction;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells which {@code Fence.TRANSACTION} tables the database writes, through foreign keys and triggers, when another
 * table changes. That happens in the transaction of the first write, so whoever fences that write fences them too.
 * Immutable.
 */
public final class IndirectWriteFinder {

    public static final IndirectWriteFinder NONE = new IndirectWriteFinder(Map.of(), Map.of(), Set.of());

    /** The reactions that lead to a fenced table, by each name under which their table can be written. */
    private final Map<String, Set<Reaction>> reactions;

    /** The same by the names that the checked statements use. */
    private final Map<String, Set<Reaction>> first;

    private final Set<String> links;

    private IndirectWriteFinder(
            Map<String, Set<Reaction>> reactions, Map<String, Set<Reaction>> first, Set<String> links) {
        this.reactions = reactions;
        this.first = first;
        this.links = links;
    }

    public static IndirectWriteFinder in(Schema schema, DeclaredTables tables, TableResolver resolver) {
        if (tables.all().stream().allMatch(DeclaredTable::hasEpochColumn)) {
            return NONE;
        }
        List<Reaction> all = new Reactions(tables, resolver, schema).all();
        Set<String> links = all.stream()
                .flatMap(each -> each.fenced().stream().map(table -> link(table.name(), each.source())))
                .collect(Collectors.toSet());
        if (links.isEmpty()) {
            return NONE;
        }
        Map<String, List<Reaction>> byTarget =
                all.stream().collect(Collectors.groupingBy(each -> each.writes().name()));
        Map<String, Set<String>> otherNames = otherNames(schema);
        Map<String, Set<Reaction>> leading = new HashMap<>();
        Deque<Reaction> open =
                all.stream().filter(each -> !each.fenced().isEmpty()).collect(Collectors.toCollection(ArrayDeque::new));
        while (!open.isEmpty()) {
            Reaction next = open.remove();
            // The write of a table that has this fence itself is checked already.
            if (resolver.written(next.on(), schema).stream()
                    .anyMatch(each -> !each.declared().hasEpochColumn())) {
                continue;
            }
            for (String name :
                    otherNames.getOrDefault(next.on().name(), Set.of(next.on().name()))) {
                if (!leading.containsKey(name)) {
                    open.addAll(byTarget.getOrDefault(name, List.of()));
                }
                leading.computeIfAbsent(name, key -> new LinkedHashSet<>()).add(next);
            }
        }
        return new IndirectWriteFinder(leading, leading, links);
    }

    /** Identifies a foreign key of a fenced table. */
    public static String link(TableName fenced, ForeignKey key) {
        return link(fenced, Reactions.source(key));
    }

    /** Identifies a trigger or a rule that writes a fenced table. */
    public static String link(TableName fenced, Write triggered) {
        return link(fenced, Reactions.source(triggered));
    }

    /** Returns the fenced tables that these changes to a table lead to, each with how they get there. */
    public Map<FencedTable, Indirection> of(TableName written, Collection<Modification> changes) {
        Map<FencedTable, Indirection> reached = new LinkedHashMap<>();
        Set<Reaction> fired = new HashSet<>();
        Deque<Reaction> open = caused(first, written, changes).collect(Collectors.toCollection(ArrayDeque::new));
        while (!open.isEmpty()) {
            Reaction next = open.remove();
            if (fired.add(next)) {
                for (FencedTable table : next.fenced()) {
                    String explanation =
                            "A change to " + written + " reaches " + table.name() + " through " + next.name() + ".";
                    Set<String> link = Set.of(link(table.name(), next.source()));
                    reached.merge(
                            table,
                            new Indirection.IndirectWrite(Set.copyOf(link), explanation, List.of()),
                            Indirection::and);
                }
                caused(reactions, next.writes(), next.effects()).forEach(open::add);
            }
        }
        return reached;
    }

    /** Returns a copy that follows only triggers and rules. */
    public IndirectWriteFinder withoutForeignKeys() {
        Map<String, Set<Reaction>> kept = new HashMap<>();
        reactions.forEach((table, all) -> kept.put(table, new LinkedHashSet<>(all)));
        kept.values().forEach(each -> each.removeIf(Reaction::isForeignKey));
        return new IndirectWriteFinder(kept, kept, links);
    }

    /** Whether no other table leads to a fenced one. */
    public boolean isEmpty() {
        return first.isEmpty();
    }

    /** Returns the names, without schemas, of the tables that lead to a fenced one. */
    public Set<String> names() {
        return first.keySet();
    }

    /** Whether the writes that set off these foreign keys and triggers are found. */
    public boolean follows(Indirection link) {
        return links.containsAll(link.links());
    }

    public IndirectWriteFinder and(IndirectWriteFinder other) {
        return other.links.isEmpty()
                ? this
                : new IndirectWriteFinder(
                        union(reactions, other.reactions),
                        union(first, other.first),
                        Stream.concat(links.stream(), other.links.stream()).collect(Collectors.toSet()));
    }

    /** Returns a copy for statements that call each table by other names, as JPQL does. */
    public IndirectWriteFinder calling(Function<String, Stream<String>> names) {
        Map<String, Set<Reaction>> renamed = new HashMap<>();
        new TreeMap<>(first)
                .forEach((table, own) -> names.apply(table)
                        .forEach(name -> renamed.computeIfAbsent(name, key -> new LinkedHashSet<>())
                                .addAll(own)));
        return new IndirectWriteFinder(reactions, renamed, links);
    }

    private static Stream<Reaction> caused(
            Map<String, Set<Reaction>> byName, TableName written, Collection<Modification> changes) {
        return byName.getOrDefault(written.name(), Set.of()).stream()
                .filter(each ->
                        !each.on().name().equals(written.name()) || each.on().matches(written))
                .filter(each -> changes.stream()
                        .anyMatch(change -> each.causes().stream().anyMatch(change::causes)));
    }

    /** Maps each present or former name of a table to those that write it: its own, its views and its partitions. */
    private static Map<String, Set<String>> otherNames(Schema schema) {
        Map<String, Set<String>> names = new HashMap<>();
        for (String name : schema.names()) {
            names.computeIfAbsent(name, key -> new HashSet<>()).add(name);
            // The search goes on past every table that does not match.
            schema.allReached(TableName.of(name), reached -> {
                reached.table()
                        .map(Table::names)
                        .orElse(List.of(reached.name()))
                        .forEach(each -> names.computeIfAbsent(each.name(), key -> new HashSet<>(Set.of(key)))
                                .add(name));
                return false;
            });
        }
        return names;
    }

    private static Map<String, Set<Reaction>> union(Map<String, Set<Reaction>> one, Map<String, Set<Reaction>> other) {
        Map<String, Set<Reaction>> both = new HashMap<>();
        Stream.of(one, other)
                .forEach(each -> each.forEach((name, own) ->
                        both.computeIfAbsent(name, key -> new LinkedHashSet<>()).addAll(own)));
        return both;
    }

    private static String link(TableName fenced, String source) {
        return fenced + " " + source;
    }
}
