package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.WithClause.CommonTable;
import dev.fencing.sql.writes.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the values of the columns of a derived table, such as {@code (VALUES (:a, :b)) s (x, y)} or {@code (SELECT :a
 * AS x)}. If the query selects from another derived table, the values are traced through that table too.
 *
 * @param ctes the common table expressions in scope
 * @param depth the number of enclosing derived tables
 */
record DerivedColumns(ParseContext context, Map<String, CommonTable> ctes, int depth) {

    /** How many nested derived tables a value is traced through. Real statements need fewer. */
    private static final int MAX_DEPTH = 3;

    /**
     * Returns the known columns of a query. {@code names} is the column list after the alias, as in {@code s (x, y)};
     * it overrides the names in the select list.
     */
    List<TableReference.Column> of(Tokens tokens, List<String> names) {
        Query query = Query.of(tokens);
        if (!query.with().isEmpty()) {
            return List.of();
        }
        if (query.first().kind() == Select.Kind.ROW && !query.hasSetOperator()) {
            return values(
                    query.branches().stream()
                            .filter(row -> row.kind() == Select.Kind.ROW)
                            .toList(),
                    names);
        }
        boolean selects = query.branches().stream().allMatch(branch -> branch.kind() == Select.Kind.SELECT);
        return selects ? select(query.branches(), names) : List.of();
    }

    private static List<TableReference.Column> values(List<Select> rows, List<String> names) {
        int width = rows.stream().mapToInt(row -> row.items().size()).min().orElse(0);
        List<TableReference.Column> columns = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            columns.add(
                    new TableReference.Column(i < names.size() ? names.get(i) : "column" + (i + 1), column(rows, i)));
        }
        return columns;
    }

    /**
     * Returns the columns of a SELECT, or of several joined by UNION. The first SELECT names the columns, and each one
     * contributes values.
     */
    private List<TableReference.Column> select(List<Select> branches, List<String> names) {
        Select first = branches.get(0);
        Optional<TableReference> source = branches.size() == 1 ? onlyDerivedTable(first) : Optional.empty();
        if (first.hasStar() && source.isPresent()) {
            return renamed(source.get().columns(), names);
        }
        int width = first.items().size();
        if (branches.size() > 1
                && branches.stream()
                        .anyMatch(each -> each.hasStar() || each.items().size() != width)) {
            return List.of();
        }
        List<TableReference.Column> columns = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            SelectItem item = first.items().get(i);
            Optional<String> name =
                    i < names.size() ? Optional.of(names.get(i)) : item.name().or(() -> functionName(item.value()));
            List<Tokens> values =
                    source.isPresent() ? ColumnSubstitution.apply(item.value(), source.get()) : column(branches, i);
            name.ifPresent(known -> columns.add(new TableReference.Column(known, values)));
        }
        return columns;
    }

    private static List<Tokens> column(List<Select> branches, int index) {
        return branches.stream()
                .map(branch -> branch.items().get(index).value())
                .toList();
    }

    /** Returns the function's name if the value is a call. PostgreSQL gives that name to a column without an alias. */
    private static Optional<String> functionName(Tokens value) {
        TokenCursor code = TokenCursor.of(value);
        return code.isName(0) && code.closing(1) == code.size() - 1 ? Optional.of(code.lowerCase(0)) : Optional.empty();
    }

    /** Returns the table in the FROM clause, if it is the only one and the values of its columns are known. */
    private Optional<TableReference> onlyDerivedTable(Select select) {
        if (depth == MAX_DEPTH || (select.hasStar() && select.items().size() > 1)) {
            return Optional.empty();
        }
        List<TableReference> tables = new FromResolver(context, ctes, depth + 1)
                .resolve(select.from())
                .references();
        return tables.size() == 1 && !tables.get(0).columns().isEmpty() ? Optional.of(tables.get(0)) : Optional.empty();
    }

    private static List<TableReference.Column> renamed(List<TableReference.Column> columns, List<String> names) {
        List<TableReference.Column> renamed = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            TableReference.Column column = columns.get(i);
            renamed.add(new TableReference.Column(i < names.size() ? names.get(i) : column.name(), column.values()));
        }
        return renamed;
    }
}
