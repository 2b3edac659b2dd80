package dev.fencing.write.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.write.TableReference;
import dev.fencing.write.parse.FromClause.Item;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Finds the tables behind a query that is written through: SQL Server's updatable CTEs, Oracle's inline views. */
final class QueryTargets {

    private QueryTargets() {}

    /**
     * Notes the tables that a write through the query writes.
     *
     * @param alias what the statement calls the query
     * @param assigned the columns of the query that it assigns; empty if it writes whole rows
     * @param conditions what is known of the query's rows
     */
    static void behind(
            ParseContext reading,
            Range query,
            Optional<String> alias,
            Set<String> assigned,
            List<Tokens> conditions,
            List<TableReference> others,
            List<WriteTarget> into) {
        behind(reading, query, alias, assigned, conditions, others, true, Set.of(), 0, into);
    }

    private static void behind(
            ParseContext reading,
            Range query,
            Optional<String> alias,
            Set<String> assigned,
            List<Tokens> conditions,
            List<TableReference> others,
            boolean outer,
            Set<String> hidden,
            int depth,
            List<WriteTarget> into) {
        TokenCursor code = reading.code();
        Range bare = DerivedColumns.withoutParentheses(code, query);
        if (depth > Limit.QUERY_DEPTH.value()) {
            code.exceeds(Limit.QUERY_DEPTH);
            return;
        }
        if (!code.is(bare.from(), "SELECT")) {
            return;
        }
        SelectItems items = SelectItems.of(code, bare);
        int from = code.find(items.end(), bare.to(), "FROM");
        if (from < 0) {
            return;
        }
        int where = code.find(from, bare.to(), "WHERE");
        int endOfFrom =
                where >= 0 ? where : code.findAny(from + 1, bare.to(), "GROUP", "ORDER", "UNION", "LIMIT", "HAVING");
        FromClause tables = reading.from(from + 1, endOfFrom);
        boolean plain = code.findAny(from, bare.to(), "GROUP", "HAVING", "UNION", "INTERSECT", "EXCEPT") == bare.to();
        Set<String> names = new HashSet<>(hidden);
        items.items().stream()
                .filter(SelectItems.Item::renamed)
                .forEach(i -> i.name().ifPresent(names::add));
        List<Item> candidates = tables.tables();
        for (Item item : candidates) {
            List<Tokens> parts = new ArrayList<>(conditions);
            parts.addAll(tables.conditionsFor(item));
            if (where >= 0 && plain) {
                parts.add(code.part(where + 1, Clauses.endOfWhere(code, where + 1, bare.to())));
            }
            List<TableReference> read = new ArrayList<>(others);
            read.addAll(tables.referencesExcept(item));
            // Behind a star of several tables nobody knows whose column an outer condition means.
            boolean speaks = outer && (candidates.size() == 1 || !items.star());
            Set<String> foreign = new HashSet<>(names);
            items.items().stream()
                    .filter(i -> candidates.size() > 1 && !isOf(item, i))
                    .forEach(i -> i.name().ifPresent(foreign::add));
            Optional<Range> inner = item.subquery()
                    .or(() -> item.table().flatMap(TableNames.Found::simple).map(reading.ctes()::get));
            if (inner.isPresent() && !inner.get().equals(query)) {
                behind(reading, inner.get(), alias, Set.of(), parts, read, speaks, foreign, depth + 1, into);
            } else if (item.table().isPresent() && isWritten(items, item, candidates, assigned)) {
                TableNames.Found table = item.table().get();
                boolean callsItOutside =
                        candidates.size() == 1 && (where < 0 || item.alias().isEmpty());
                Optional<String> called = callsItOutside ? alias : item.alias();
                Optional<String> through = callsItOutside ? Optional.empty() : alias;
                into.add(new WriteTarget(
                        reading.target(table, called), parts, read, foreign, speaks, Set.of(), through));
            }
        }
    }

    /** With several tables, those whose columns the query shows, and of these the ones that are assigned. */
    private static boolean isWritten(SelectItems items, Item item, List<Item> candidates, Set<String> assigned) {
        if (candidates.size() == 1 || (assigned.isEmpty() && items.star())) {
            return true;
        }
        List<SelectItems.Item> stored = items.items().stream()
                .filter(i -> i.name().map(assigned::contains).orElse(false))
                .toList();
        // What is assigned may also be shown by a star.
        List<SelectItems.Item> shown = stored.size() == assigned.size() && !stored.isEmpty() ? stored : items.items();
        return shown.stream().anyMatch(i -> i.value().size() < 3 || isOf(item, i));
    }

    /** Whether the query shows that very table's column. */
    private static boolean isOf(Item item, SelectItems.Item shown) {
        return shown.value().size() >= 3
                && item.isCalled(shown.value().get(0).value().toLowerCase(Locale.ROOT));
    }
}
