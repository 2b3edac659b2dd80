package dev.fencing.sql.schema;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.ViewQuery.From;
import dev.fencing.sql.schema.ViewQuery.Item;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses the query of a view to find the tables that can be written through it, and the names of their columns. */
final class ViewParser {

    private static final ViewQuery NOT_WRITABLE = new ViewQuery(Optional.empty(), List.of(), List.of());

    private ViewParser() {}

    /**
     * Parses the part of a view definition after its name. Returns one query, or one per SELECT if the view is a UNION
     * ALL that the database can write through, as SQL Server does with a partitioned view.
     */
    static List<ViewQuery> parse(DdlCursor cursor, Dialect dialect) {
        Optional<List<String>> names = cursor.takeColumns();
        while (!cursor.atEnd() && !cursor.take("AS")) {
            if (cursor.takeParentheses().isEmpty()) {
                cursor.skip();
            }
        }
        Query query = unwrap(cursor.rest());
        boolean subqueries = dialect.updatesThroughSubqueriesOfViews();
        if (!hasWritableBranches(query, dialect)
                || (!subqueries && !query.with().isEmpty())) {
            return List.of(NOT_WRITABLE);
        }
        List<ViewQuery> branches = new ArrayList<>(List.of(branch(names, query.first())));
        // The first SELECT of a UNION names the columns, and the others supply them by position.
        Optional<List<String>> unionNames = names.or(() -> query.first().columnNames());
        query.branches().stream().skip(1).forEach(select -> branches.add(branch(unionNames, select)));
        if (subqueries) {
            branches.addAll(subqueries(query, dialect));
        }
        return branches;
    }

    /**
     * Returns the tables that a write to the view can reach through its subqueries and CTEs, such as {@code t} in
     * {@code SELECT * FROM (SELECT * FROM t) s}. The view's columns are not mapped to those of such a table, so the
     * view counts as lacking its epoch column.
     */
    private static List<ViewQuery> subqueries(Query view, Dialect dialect) {
        List<ViewQuery> found = new ArrayList<>();
        // Each CTE is removed at its first use, so the time is linear. Scopes are ignored, which can only add tables.
        Map<String, List<Tokens>> unvisitedCtes = new HashMap<>();
        Deque<Query> pending = new ArrayDeque<>(List.of(view));
        for (boolean nested = false; !pending.isEmpty(); nested = true) {
            Query query = pending.remove();
            query.with()
                    .forEach(cte -> unvisitedCtes
                            .computeIfAbsent(cte.name(), name -> new ArrayList<>())
                            .add(cte.query()));
            for (Select select : hasWritableBranches(query, dialect) ? query.branches() : List.<Select>of()) {
                if (!isUpdatable(select)) {
                    continue;
                }
                if (nested) {
                    found.add(new ViewQuery(Optional.empty(), List.of(), tables(select)));
                }
                for (TableSource source : select.from().sources()) {
                    List<Tokens> bodies = source.kind() == TableSource.Kind.SUBQUERY
                            ? List.of(source.body())
                            : source.table()
                                    .map(table -> unvisitedCtes.remove(table.name()))
                                    .orElse(List.of());
                    bodies.forEach(body -> pending.add(Query.of(body)));
                }
            }
        }
        return found;
    }

    private static boolean hasWritableBranches(Query query, Dialect dialect) {
        return !query.hasSetOperator() || (dialect.updatesThroughUnions() && hasOnlyUnionAll(query));
    }

    /** Returns the table if the query is {@code SELECT * FROM table} or {@code TABLE table}. */
    static Optional<TableName> allColumnsOf(Tokens query) {
        Query whole = unwrap(query);
        if (!whole.with().isEmpty() || whole.hasSetOperator() || whole.first().hasTop()) {
            return Optional.empty();
        }
        ViewQuery parsed = branch(Optional.empty(), whole.first());
        boolean all = parsed.from().size() == 1
                && parsed.items().size() == 1
                && parsed.items().get(0) instanceof Item.Star;
        return all ? Optional.of(parsed.from().get(0).table()) : Optional.empty();
    }

    private static boolean hasOnlyUnionAll(Query query) {
        TokenCursor code = TokenCursor.of(query.tokens());
        int other = code.findFirst(
                0,
                code.size(),
                i -> Keywords.isSetOperator(code, i) && !(code.is(i, "UNION") && code.is(i + 1, "ALL")));
        return other == code.size();
    }

    private static ViewQuery branch(Optional<List<String>> names, Select select) {
        if (!isUpdatable(select)) {
            return NOT_WRITABLE;
        }
        return new ViewQuery(
                names, select.items().stream().map(ViewParser::item).toList(), tables(select));
    }

    private static List<From> tables(Select select) {
        List<From> tables = new ArrayList<>();
        for (TableSource source : select.from().sources()) {
            source.table()
                    .ifPresent(table -> tables.add(new From(
                            new TableName(table.schema(), table.name()),
                            source.alias().orElse(table.name()))));
        }
        return tables;
    }

    /** Parses a query that options may follow, as in {@code (SELECT …) WITH CHECK OPTION}. */
    private static Query unwrap(Tokens tokens) {
        TokenCursor code = TokenCursor.of(tokens);
        Query query = Query.of(code.tokens());
        while (!query.hasSetOperator() && code.closing(0) > 0) {
            code = TokenCursor.of(code.part(1, code.closing(0)));
            query = code.closing(0) == code.size() - 1 ? query : Query.of(code.tokens());
        }
        return query;
    }

    /** Whether a database may write through the SELECT. Unlike LIMIT, SQL Server's TOP does not prevent that. */
    private static boolean isUpdatable(Select select) {
        return (select.kind() == Select.Kind.SELECT || select.kind() == Select.Kind.TABLE)
                && !select.isDistinct()
                && select.clause("GROUP", "HAVING", "LIMIT", "OFFSET", "FETCH", "WINDOW", "CONNECT")
                        .isEmpty();
    }

    private static Item item(SelectItem item) {
        if (item.isStar()) {
            return new Item.Star(item.qualifier());
        }
        return item.column()
                .<Item>map(column ->
                        new Item.Of(item.qualifier(), column, item.alias().orElse(column)))
                .orElseGet(Item.Expression::new);
    }
}
