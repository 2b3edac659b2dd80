package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.TableReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the writes that psql's {@code \gexec} runs. That command executes each value in a query's result as SQL, as in
 * {@code SELECT 'TRUNCATE inventory' \gexec}.
 */
record GexecParser(ParseContext context) {

    /** Treats each value that the query selects as an SQL string, and adds the writes in it. */
    static void parse(ParseContext context) {
        Query query = Query.of(context.code().tokens());
        context.declare(query.with());
        query.branches().forEach(new GexecParser(context)::branch);
    }

    private void branch(Select branch) {
        switch (branch.kind()) {
            case ROW -> branch.items().forEach(item -> run(item.value()));
            case SELECT -> select(branch);
            case TABLE, OPAQUE -> {
                if (!branch.tokens().isEmpty()) {
                    run(branch.tokens());
                }
            }
        }
    }

    private void select(Select select) {
        List<TableReference> from = context.from(select.from()).references();
        Set<String> columns = new HashSet<>();
        for (SelectItem item : select.items()) {
            // Parse a column only once if it is selected twice, so that its writes are not added twice.
            if (item.column().map(columns::add).orElse(true)) {
                valuesOf(item, from).forEach(this::run);
            }
        }
    }

    /**
     * Returns the expressions that a select item can have. For a column of a derived table, such as a VALUES list,
     * there is one per row.
     */
    private static List<Tokens> valuesOf(SelectItem item, List<TableReference> from) {

        List<Tokens> values = new ArrayList<>();
        for (TableReference table : from) {
            for (TableReference.Column known : table.columns()) {
                if (item.column().equals(Optional.of(known.name()))) {
                    values.addAll(known.values());
                }
            }
        }
        return values.isEmpty() ? List.of(item.value()) : values;
    }

    private void run(Tokens expression) {
        TokenCursor cursor = TokenCursor.of(expression, context.dialect());
        new DynamicSqlParser(context.over(cursor, context.writeScope())).parseWholeExpression();
    }
}
