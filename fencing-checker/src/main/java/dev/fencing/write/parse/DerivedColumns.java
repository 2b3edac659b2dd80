package dev.fencing.write.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.write.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of the columns of {@code (VALUES (:a, :b)) s (x, y)} and {@code (SELECT :a AS x)}, also where such a
 * query reads another one.
 *
 * @param ctes the queries of WITH clauses that may be read
 * @param inside in how many queries of an outer FROM clause they stand
 */
record DerivedColumns(TokenCursor code, Map<String, Range> ctes, int inside) {

    /** Deeper than anybody hides what a caller has bound. */
    private static final int DEEPEST = 3;

    private static final String[] SET_OPERATORS = {"UNION", "EXCEPT", "INTERSECT", "MINUS"};

    /**
     * The columns of a derived table.
     *
     * @param query the query, without its parentheses
     * @param columns where the parenthesis with the column names opens; negative if there is none
     */
    List<TableReference.Column> of(Range query, int columns) {
        Range bare = withoutParentheses(code, query);
        List<String> names = columns < 0 ? List.of() : names(code, columns);
        if (code.is(bare.from(), "VALUES") && !isCombined(code, bare)) {
            return values(bare, names);
        }
        return select(bare, names);
    }

    static Range withoutParentheses(TokenCursor code, Range query) {
        int from = query.from();
        int to = query.to();
        while (from < to && code.closing(from) == to - 1) {
            from++;
            to--;
        }
        return new Range(from, to);
    }

    /** The names in the parenthesis that opens at {@code open}, in lower case and without the table's. */
    static List<String> names(TokenCursor code, int open) {
        List<String> names = new ArrayList<>();
        for (int i = open + 1; i < code.closing(open); i = code.next(i)) {
            if (code.isName(i) && (i == open + 1 || code.is(i - 1, ","))) {
                while (code.is(i + 1, ".") && code.isName(i + 2)) {
                    i += 2;
                }
                names.add(code.get(i).value().toLowerCase(Locale.ROOT));
            }
        }
        return names;
    }

    private List<TableReference.Column> values(Range query, List<String> names) {
        List<List<Tokens>> rows = Lists.rows(code, query.from() + 1, query.to());
        List<TableReference.Column> columns = new ArrayList<>();
        for (int column = 0; column < (rows.isEmpty() ? 0 : rows.get(0).size()); column++) {
            int at = column;
            List<Tokens> values = rows.stream()
                    .filter(row -> at < row.size())
                    .map(row -> row.get(at))
                    .toList();
            String name = column < names.size() ? names.get(column) : "column" + (column + 1);
            if (values.size() == rows.size()) {
                columns.add(new TableReference.Column(name, values));
            }
        }
        return columns;
    }

    /** The columns of a query: of several SELECTs the first gives the names, and each gives its rows. */
    private List<TableReference.Column> select(Range query, List<String> names) {
        List<Range> branches = branches(code, query);
        if (branches.stream().anyMatch(branch -> !code.is(branch.from(), "SELECT") || isCombined(code, branch))) {
            return List.of();
        }
        List<SelectItems> selects =
                branches.stream().map(branch -> SelectItems.of(code, branch)).toList();
        Optional<TableReference> read = branches.size() == 1 ? only(branches.get(0), selects.get(0)) : Optional.empty();
        if (selects.get(0).star() && read.isPresent()) {
            return named(read.get().columns(), names);
        }
        List<SelectItems.Item> first = selects.get(0).items();
        boolean aligned = selects.size() == 1
                || selects.stream().allMatch(s -> !s.star() && s.items().size() == first.size());
        List<TableReference.Column> columns = new ArrayList<>();
        for (int i = 0; i < (aligned ? first.size() : 0); i++) {
            int at = i;
            Optional<String> name = i < names.size()
                    ? Optional.of(names.get(i))
                    : first.get(i).name().or(() -> function(first.get(at).place()));
            List<Tokens> own =
                    selects.stream().map(s -> s.items().get(at).value()).toList();
            List<Tokens> values =
                    read.map(table -> ReadColumns.in(own.get(0), table)).orElse(own);
            name.ifPresent(n -> columns.add(new TableReference.Column(n, values)));
        }
        return columns;
    }

    /** PostgreSQL calls a column that has no name like the function that gives it. */
    private Optional<String> function(Range value) {
        boolean call = code.isName(value.from()) && code.closing(value.from() + 1) == value.to() - 1;
        return call ? Optional.of(code.get(value.from()).value().toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    /** What the query reads, if that is one table whose columns are known. */
    private Optional<TableReference> only(Range query, SelectItems items) {
        boolean alone = !items.star() || items.items().size() == 1;
        if (inside == DEEPEST || !alone || !code.is(items.end(), "FROM")) {
            return Optional.empty();
        }
        List<TableReference> tables = new FromParser(code, query.to(), ctes, inside + 1)
                .read(items.end() + 1, 0)
                .references();
        return tables.size() == 1 && !tables.get(0).columns().isEmpty() ? Optional.of(tables.get(0)) : Optional.empty();
    }

    private static List<TableReference.Column> named(List<TableReference.Column> columns, List<String> names) {
        List<TableReference.Column> named = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            TableReference.Column column = columns.get(i);
            named.add(new TableReference.Column(i < names.size() ? names.get(i) : column.name(), column.values()));
        }
        return named;
    }

    private static boolean isCombined(TokenCursor code, Range query) {
        return code.findAny(query.from(), query.to(), SET_OPERATORS) < query.to();
    }

    /** The queries that UNION and its like put together. */
    static List<Range> branches(TokenCursor code, Range query) {
        List<Range> branches = new ArrayList<>();
        int start = query.from();
        for (int i = query.from(); i < query.to(); i = code.next(i)) {
            if (code.isAny(i, SET_OPERATORS)) {
                branches.add(withoutParentheses(code, new Range(start, i)));
                start = code.isAny(i + 1, "ALL", "DISTINCT") ? i + 2 : i + 1;
            }
        }
        branches.add(withoutParentheses(code, new Range(start, query.to())));
        return branches;
    }
}
