package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.WithClause;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.parse.JoinedTables.Item;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the base tables of a write through a query: an updatable CTE in SQL Server, or an inline view in Oracle. */
final class QueryTargets {

    private final ParseContext context;
    private final Optional<String> alias;
    private final List<WriteTarget> into;

    /** How many queries were entered. It is limited, because CTEs that each read another twice double the work. */
    private int queries;

    private QueryTargets(ParseContext context, Optional<String> alias, List<WriteTarget> into) {
        this.context = context;
        this.alias = alias;
        this.into = into;
    }

    /**
     * What the write and the enclosing queries pass to a query. {@link WriteTarget} describes the components that it
     * shares with this record.
     *
     * @param depth the number of enclosing queries
     */
    private record Outer(
            List<Tokens> conditions,
            List<TableReference> others,
            boolean whereApplies,
            Set<String> hidden,
            int depth) {}

    /**
     * Adds the base tables of the query to {@code into}.
     *
     * @param item the subquery, or the name of the CTE, in the write
     * @param alias the name by which the write refers to the query
     * @param assigned the query columns that the statement assigns; empty if it writes whole rows
     * @param conditions the join conditions that the write applies to the query's rows
     * @param others the other tables that the write reads
     */
    static void resolve(
            ParseContext context,
            Item item,
            Tokens query,
            Optional<String> alias,
            Set<String> assigned,
            List<Tokens> conditions,
            List<TableReference> others,
            List<WriteTarget> into) {
        new QueryTargets(context, alias, into)
                .addQuery(item, query, assigned, new Outer(conditions, others, true, Set.of(), 0));
    }

    private void addQuery(Item item, Tokens query, Set<String> assigned, Outer outer) {
        if (outer.depth() > Limit.QUERY_DEPTH.value()) {
            context.exceeds(Limit.QUERY_DEPTH);
            return;
        }
        if (++queries > JoinedTables.MAX_TARGETS) {
            context.exceeds(Limit.WRITTEN_TABLES);
            return;
        }
        Query parsed = Query.of(query);
        List<Select> branches = context.dialect().updatesThroughUnions() ? parsed.branches() : List.of(parsed.first());
        for (Select select : branches) {
            if (parsed.with().isEmpty() && select.kind() == Select.Kind.SELECT) {
                addBranch(query, select, redefinedNames(columnList(item), parsed.first(), select), assigned, outer);
            }
        }
    }

    private void addBranch(Tokens query, Select select, Set<String> redefined, Set<String> assigned, Outer outer) {
        JoinedTables tables = context.from(select.from());
        boolean filtered = !select.where().isEmpty();
        boolean plain = !Query.of(query).hasSetOperator()
                && select.clause("GROUP", "HAVING").isEmpty();
        List<Item> candidates = tables.tables();
        for (Item item : candidates) {
            if (!isWritten(select, item, candidates, assigned)) {
                continue;
            }
            List<Tokens> conditions = new ArrayList<>(outer.conditions());
            conditions.addAll(tables.conditionsFor(item));
            if (filtered && plain) {
                conditions.add(select.where());
            }
            List<TableReference> others = new ArrayList<>(outer.others());
            others.addAll(tables.referencesExcept(item));
            // If the query selects * from several tables, a column in the write's WHERE may belong to any of them.
            boolean whereApplies = outer.whereApplies() && (candidates.size() == 1 || !select.hasStar());
            Set<String> hidden = new HashSet<>(outer.hidden());
            hidden.addAll(redefined);
            select.items().stream()
                    .filter(i -> candidates.size() > 1 && !isOf(item, i))
                    .forEach(i -> i.name().ifPresent(hidden::add));
            Optional<Tokens> inner = item.subquery().or(() -> context.cte(item).map(WithClause.CommonTable::query));
            if (inner.isPresent() && !inner.get().equals(query)) {
                addQuery(
                        item,
                        inner.get(),
                        Set.of(),
                        new Outer(conditions, others, whereApplies, hidden, outer.depth() + 1));
            } else if (item.table().isPresent()) {
                boolean usesOuterAlias =
                        candidates.size() == 1 && (!filtered || item.alias().isEmpty());
                Target target = context.target(item.table().get(), usesOuterAlias ? alias : item.alias());
                Optional<String> queryAlias = usesOuterAlias ? Optional.empty() : alias;
                into.add(new WriteTarget(target, conditions, others, hidden, whereApplies, Set.of(), queryAlias));
            }
        }
    }

    /** Returns the column list of {@code (SELECT …) q (a, b)} or {@code WITH q (a, b) AS …}; empty if there is none. */
    private List<String> columnList(Item item) {
        return context.cte(item)
                .map(WithClause.CommonTable::columns)
                .orElseGet(() -> item.source().columns());
    }

    /**
     * Returns the query's column names that may not refer to the table column of the same name in one SELECT of the
     * query. A column is renamed by an alias, or by position: by the query's column list, or else by the first SELECT
     * of a UNION.
     */
    private static Set<String> redefinedNames(List<String> columnList, Select first, Select branch) {
        List<String> exposed = columnList.isEmpty() ? names(first) : columnList;
        List<String> selected = names(branch);
        Set<String> names = new HashSet<>();
        for (int i = 0; i < exposed.size(); i++) {
            if (i >= selected.size() || !selected.get(i).equals(exposed.get(i))) {
                names.add(exposed.get(i));
            }
        }
        branch.items().forEach(item -> item.alias().ifPresent(names::add));
        return names;
    }

    private static List<String> names(Select select) {
        return select.items().stream().map(item -> item.name().orElse("")).toList();
    }

    /**
     * Whether a write through the query may change this table. If the query joins several tables, it must select a
     * column that may belong to this table and that the write may assign.
     */
    private static boolean isWritten(Select select, Item item, List<Item> candidates, Set<String> assigned) {
        if (candidates.size() == 1 || (assigned.isEmpty() && select.hasStar())) {
            return true;
        }
        List<SelectItem> stored = select.items().stream()
                .filter(i -> i.name().map(assigned::contains).orElse(false))
                .toList();
        // An assigned column that the select list does not name may come from t.*, so then consider every item.
        List<SelectItem> selected = stored.size() == assigned.size() && !stored.isEmpty() ? stored : select.items();
        return selected.stream().anyMatch(i -> i.value().size() < 3 || isOf(item, i));
    }

    /** Whether the select item is a column or star of this table, such as {@code i.sku} or {@code i.*}. */
    private static boolean isOf(Item item, SelectItem selected) {
        return selected.qualifier().filter(item::isNamed).isPresent();
    }
}
