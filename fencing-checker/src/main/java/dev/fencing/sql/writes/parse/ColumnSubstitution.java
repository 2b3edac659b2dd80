package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.writes.CompositeValues;
import dev.fencing.sql.writes.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the columns of a derived table in an expression with their values. For example, {@code value ->> 'epoch'}
 * over {@code json_each(:rows)} becomes an expression over {@code :rows}.
 */
final class ColumnSubstitution {

    /** The most tokens that an expression may have after substitution. The proofs do not parse longer expressions. */
    private static final int MAX_TOKENS = 64;

    private ColumnSubstitution() {}

    /**
     * Returns one copy of the expression per row of the table, with each column replaced by its value in that row.
     * Unknown columns are left unchanged.
     */
    static List<Tokens> apply(Tokens expression, TableReference table) {
        int rows = table.columns().get(0).values().size();
        List<Tokens> values = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            values.add(apply(expression, table, row));
        }
        return values.isEmpty() ? List.of(expression) : values;
    }

    private static Tokens apply(Tokens expression, TableReference table, int row) {
        List<Token> result = new ArrayList<>();
        int i = 0;
        while (i < expression.size() && result.size() <= MAX_TOKENS) {
            boolean qualified = expression.is(i + 1, ".")
                    && i + 2 < expression.size()
                    && name(expression, i).equals(table.alias());
            int end = qualified ? i + 3 : i + 1;
            Optional<Tokens> value =
                    isColumn(expression, i, end) ? value(expression.get(end - 1), table, row) : Optional.empty();
            if (value.isPresent() && expression.size() == end - i) {
                return value.get();
            }
            if (value.isPresent()) {
                result.addAll(CompositeValues.enclosed(value.get()));
            } else {
                result.addAll(expression.list().subList(i, end));
            }
            i = end;
        }
        return result.size() > MAX_TOKENS ? expression : expression.standingFor(result);
    }

    private static Optional<String> name(Tokens expression, int i) {
        Token token = expression.get(i);
        return token.isName() ? Optional.of(token.lowerCase()) : Optional.empty();
    }

    /**
     * Whether the name between {@code from} and {@code end} may be a column, and not a function, a type or part of a
     * longer name.
     */
    private static boolean isColumn(Tokens expression, int from, int end) {
        return expression.get(end - 1).isName()
                && !expression.isAny(end, "(", ".")
                && !expression.isAny(from - 1, ".", "::", "AS");
    }

    private static Optional<Tokens> value(Token column, TableReference table, int row) {
        String name = column.lowerCase();
        return table.column(name).filter(values -> row < values.size()).map(values -> values.get(row));
    }
}
