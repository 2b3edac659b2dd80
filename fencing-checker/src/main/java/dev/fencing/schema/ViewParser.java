package dev.fencing.schema;

import dev.fencing.schema.ViewQuery.From;
import dev.fencing.schema.ViewQuery.Item;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.Query;
import dev.fencing.sql.syntax.Select;
import dev.fencing.sql.syntax.SelectItem;
import dev.fencing.sql.syntax.TableSource;
import dev.fencing.sql.syntax.TokenCursor;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the query of a view to find the tables that can be written through it, and the names of their columns. */
final class ViewParser {

    private static final ViewQuery NOT_WRITABLE = new ViewQuery(Optional.empty(), List.of(), List.of());

    private ViewParser() {}

    /** Parses the part of a view definition after its name. */
    static ViewQuery parse(DdlCursor cursor) {
        Optional<List<String>> names = cursor.takeColumns();
        while (!cursor.atEnd() && !cursor.take("AS")) {
            if (cursor.takeParentheses().isEmpty()) {
                cursor.skip();
            }
        }
        return query(names, cursor.rest());
    }

    /** Returns the table if the query is {@code SELECT * FROM table} or {@code TABLE table}. */
    static Optional<TableName> allColumnsOf(Tokens query) {
        ViewQuery parsed = query(Optional.empty(), query);
        boolean all = parsed.from().size() == 1
                && parsed.items().size() == 1
                && parsed.items().get(0) instanceof Item.Star;
        return all ? Optional.of(parsed.from().get(0).table()) : Optional.empty();
    }

    private static ViewQuery query(Optional<List<String>> names, Tokens tokens) {
        Query query = unwrap(tokens);
        Select select = query.first();
        if (!query.with().isEmpty() || query.hasSetOperator() || !isUpdatable(select)) {
            return NOT_WRITABLE;
        }
        List<From> tables = new ArrayList<>();
        for (TableSource source : select.from().sources()) {
            source.table()
                    .ifPresent(table -> tables.add(new From(
                            new TableName(table.schema(), table.name()),
                            source.alias().orElse(table.name()))));
        }
        return new ViewQuery(
                names, select.items().stream().map(ViewParser::item).toList(), tables);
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

    private static boolean isUpdatable(Select select) {
        return (select.kind() == Select.Kind.SELECT || select.kind() == Select.Kind.TABLE)
                && !select.isDistinct()
                && !select.hasTop()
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
