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
    static void resolve(
            ParseContext context,
            Tokens query,
            Optional<String> alias,
            Set<String> assigned,
            List<Tokens> conditions,
            List<TableReference> others,
            List<WriteTarget> into) {
        resolve(context, query, alias, assigned, conditions, others, true, Set.of(), 0, into);
    }

    private static void resolve(
            ParseContext context,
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
            context.exceeds(Limit.QUERY_DEPTH);
            return;
        }
        Query parsed = Query.of(query);
        Select select = parsed.first();
        if (!parsed.with().isEmpty() || select.kind() != Select.Kind.SELECT) {
            return;
        }
        JoinedTables tables = context.from(select.from());
        boolean filtered = !select.where().isEmpty();
        boolean plain =
                !parsed.hasSetOperator() && select.clause("GROUP", "HAVING").isEmpty();
        Set<String> names = new HashSet<>(hidden);
        select.items().forEach(i -> i.alias().ifPresent(names::add));
        List<Item> candidates = tables.tables();
        for (Item item : candidates) {
            List<Tokens> parts = new ArrayList<>(conditions);
            parts.addAll(tables.conditionsFor(item));
            if (filtered && plain) {
                parts.add(select.where());
            }
            List<TableReference> sources = new ArrayList<>(others);
            sources.addAll(tables.referencesExcept(item));
            // With a star over several tables, a column in the outer condition may belong to any of them.
            boolean outerApplies = outer && (candidates.size() == 1 || !select.hasStar());
            Set<String> foreign = new HashSet<>(names);
            select.items().stream()
                    .filter(i -> candidates.size() > 1 && !isOf(item, i))
                    .forEach(i -> i.name().ifPresent(foreign::add));
            Optional<Tokens> inner = item.subquery()
                    .or(() -> item.table()
                            .flatMap(TableNames.Found::simple)
                            .map(context.ctes()::get)
                            .map(WithClause.CommonTable::query));
            if (inner.isPresent() && !inner.get().equals(query)) {
                resolve(context, inner.get(), alias, Set.of(), parts, sources, outerApplies, foreign, depth + 1, into);
            } else if (item.table().isPresent() && isWritten(select, item, candidates, assigned)) {
                TableNames.Found table = item.table().get();
                boolean usesOuterAlias =
                        candidates.size() == 1 && (!filtered || item.alias().isEmpty());
                Optional<String> name = usesOuterAlias ? alias : item.alias();
                Optional<String> through = usesOuterAlias ? Optional.empty() : alias;
                into.add(new WriteTarget(
                        context.target(table, name), parts, sources, foreign, outerApplies, Set.of(), through));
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
        List<SelectItem> selected = stored.size() == assigned.size() && !stored.isEmpty() ? stored : select.items();
        return selected.stream().anyMatch(i -> i.value().size() < 3 || isOf(item, i));
    }

    /** Whether the select item is qualified by the table's name or alias. */
    private static boolean isOf(Item item, SelectItem selected) {
        return selected.value().size() >= 3
                && item.isNamed(selected.value().get(0).value().toLowerCase(Locale.ROOT));
    }
}
