package dev.fencing.write.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.Query;
import dev.fencing.sql.syntax.Select;
import dev.fencing.sql.syntax.SelectItem;
import dev.fencing.sql.syntax.WithClause;
import dev.fencing.write.TableReference;
import dev.fencing.write.parse.JoinedTables.Item;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Finds the base tables of a write through a query: an updatable CTE in SQL Server, or an inline view in Oracle. */
final class QueryTargets {

    private QueryTargets() {}

    /**
     * Adds the base tables of the query to {@code into}.
     *
     * @param alias the statement's name for the query
     * @param assigned the query columns that the statement assigns; empty if it writes whole rows
     * @param conditions the conditions that hold for the query's rows
     */
    static void behind(
            ParseContext reading,
            Tokens query,
            Optional<String> alias,
            Set<String> assigned,
            List<Tokens> conditions,
            List<TableReference> others,
            List<WriteTarget> into) {
        behind(reading, query, alias, assigned, conditions, others, true, Set.of(), 0, into);
    }

    private static void behind(
            ParseContext reading,
            Tokens query,
            Optional<String> alias,
            Set<String> assigned,
            List<Tokens> conditions,
            List<TableReference> others,
            boolean outer,
            Set<String> hidden,
            int depth,
            List<WriteTarget> into) {
        
        if (depth > Limit.QUERY_DEPTH.value()) {
            reading.exceeds(Limit.QUERY_DEPTH);
            return;
        }
        Query parsed = Query.of(query);
        Select select = parsed.first();
        if (!parsed.with().isEmpty() || select.kind() != Select.Kind.SELECT) {
            return;
        }
        JoinedTables tables = reading.from(select.from());
        boolean filtered = !select.where().isEmpty();
        boolean plain = !parsed.hasSetOperator() && select.clause("GROUP", "HAVING").isEmpty();
        Set<String> names = new HashSet<>(hidden);
        select.items().forEach(i -> i.alias().ifPresent(names::add));
        List<Item> candidates = tables.tables();
        for (Item item : candidates) {
            List<Tokens> parts = new ArrayList<>(conditions);
            parts.addAll(tables.conditionsFor(item));
            if (filtered && plain) {
                parts.add(select.where());
            }
            List<TableReference> read = new ArrayList<>(others);
            read.addAll(tables.referencesExcept(item));
            // With a star over several tables, a column in the outer condition may belong to any of them.
            boolean speaks = outer && (candidates.size() == 1 || !select.hasStar());
            Set<String> foreign = new HashSet<>(names);
            select.items().stream()
                    .filter(i -> candidates.size() > 1 && !isOf(item, i))
                    .forEach(i -> i.name().ifPresent(foreign::add));
            Optional<Tokens> inner = item.subquery().or(() -> item.table().flatMap(TableNames.Found::simple).map(reading.ctes()::get).map(WithClause.CommonTable::query));
            if (inner.isPresent() && !inner.get().equals(query)) {
                behind(reading, inner.get(), alias, Set.of(), parts, read, speaks, foreign, depth + 1, into);
            } else if (item.table().isPresent() && isWritten(select, item, candidates, assigned)) {
                TableNames.Found table = item.table().get();
                boolean callsItOutside =
                        candidates.size() == 1 && (!filtered || item.alias().isEmpty());
                Optional<String> called = callsItOutside ? alias : item.alias();
                Optional<String> through = callsItOutside ? Optional.empty() : alias;
                into.add(new WriteTarget(
                        reading.target(table, called), parts, read, foreign, speaks, Set.of(), through));
            }
        }
    }

    /** Whether a table is written. In a join, that requires the query to select one of its assigned columns. */
    private static boolean isWritten(Select select, Item item, List<Item> candidates, Set<String> assigned) {
        if (candidates.size() == 1 || (assigned.isEmpty() && select.hasStar())) {
            return true;
        }
        List<SelectItem> stored = select.items().stream()
                .filter(i -> i.name().map(assigned::contains).orElse(false))
                .toList();
        // An assigned column that is not listed may come from a star, so then all items count.
        List<SelectItem> shown = stored.size() == assigned.size() && !stored.isEmpty() ? stored : select.items();
        return shown.stream().anyMatch(i -> i.value().size() < 3 || isOf(item, i));
    }

    /** Whether the select item is qualified by the table's name or alias. */
    private static boolean isOf(Item item, SelectItem shown) {
        return shown.value().size() >= 3
                && item.isNamed(shown.value().get(0).value().toLowerCase(Locale.ROOT));
    }
}
