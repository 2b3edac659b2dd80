package dev.fencing.sql.psql;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.procedural.Variables;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The result columns that psql's {@code \gset} stores in variables, and which of them hold an epoch. */
final class PsqlRow {

    private final Tokens statement;
    private final Map<String, Boolean> columns = new HashMap<>();
    /** The columns that the statement increments by one. */
    private final Set<String> incremented = new HashSet<>();

    private boolean unlisted;

    private PsqlRow(Tokens statement) {
        this.statement = statement;
    }

    /**
     * Finds the result columns of a statement.
     *
     * <p>A column holds an epoch if it comes from a claim (an UPDATE that increments the counter and returns it), or if
     * it is a parameter, with or without a cast. Any other column is only the row's current value.
     */
    static PsqlRow of(Tokens statement) {
        PsqlRow row = new PsqlRow(statement);
        row.read();
        return row;
    }

    /** Maps each column name to whether the column holds an epoch. */
    Map<String, Boolean> columns() {
        return Map.copyOf(columns);
    }

    /** Returns whether the select list contains {@code *}. */
    boolean hasUnlisted() {
        return unlisted;
    }

    private void read() {
        int depth = 0;
        int list = -1;
        int end = statement.size();
        for (int i = 0; i < statement.size(); i++) {
            depth += statement.is(i, "(") ? 1 : statement.is(i, ")") ? -1 : 0;
            if (statement.is(i, "+")) {
                recordIncrement(i);
            }
            if (depth != 0) {
                continue;
            }
            if (list < 0 || statement.is(i, "RETURNING")) {
                boolean begins = statement.is(i, "SELECT") || statement.is(i, "RETURNING");
                list = begins ? i + 1 : list;
            } else if (endsList(i) && end == statement.size()) {
                end = i;
            }
        }
        if (list >= 0) {
            items(list, Math.max(list, end));
        }
    }

    private boolean endsList(int i) {
        return statement.is(i, "FROM")
                || statement.is(i, "WHERE")
                || statement.is(i, "UNION")
                || statement.is(i, "ORDER")
                || statement.is(i, "LIMIT");
    }

    private void items(int from, int to) {
        int depth = 0;
        int start = from;
        for (int i = from; i <= to; i++) {
            if (i == to || (depth == 0 && statement.is(i, ","))) {
                item(start, i);
                start = i + 1;
            } else {
                depth += statement.is(i, "(") ? 1 : statement.is(i, ")") ? -1 : 0;
            }
        }
    }

    private void item(int from, int to) {
        if (from >= to) {
            return;
        }
        if (statement.is(to - 1, "*") && (to - from == 1 || statement.is(to - 2, "."))) {
            unlisted = true;
            return;
        }
        int as = to - 2;
        boolean aliased = as > from && statement.is(as, "AS");
        boolean bare = !aliased && as >= from && statement.get(to - 1).isName() && isEndOfValue(as);
        int end = aliased ? as : bare ? to - 1 : to;
        boolean token = isIncremented(from, end)
                || Variables.tokenIn(statement.list(), from, end)
                        .filter(only -> only.kind() == TokenKind.PARAMETER)
                        .isPresent();
        Optional<String> name =
                aliased || bare ? Optional.of(statement.nameOf(statement.get(to - 1))) : defaultName(from, end);
        name.ifPresent(column -> columns.put(column, token));
    }

    private boolean isEndOfValue(int i) {
        Token before = statement.get(i);
        return before.is(")") || before.kind() != TokenKind.SYMBOL;
    }

    /** Returns the default name of a result column: the name of the selected column or of the called function. */
    private Optional<String> defaultName(int from, int to) {
        int end = from;
        while (end < to && !statement.is(end, "::")) {
            end++;
        }
        Token last = statement.get(end - 1);
        List<Token> tokens = statement.list();
        return last.isName()
                ? Optional.of(statement.nameOf(last))
                : Optional.of(tokens.get(from)).filter(Token::isName).map(statement::nameOf);
    }

    /** Returns whether the value is a column that this statement increments. */
    private boolean isIncremented(int from, int to) {
        return to > from
                && statement.get(to - 1).isName()
                && incremented.contains(statement.nameOf(statement.get(to - 1)));
    }

    /** Records the column before the {@code + 1} at index {@code plus}, if the sum is assigned to that same column. */
    private void recordIncrement(int plus) {
        boolean one =
                plus + 1 < statement.size() && statement.get(plus + 1).value().equals("1");
        if (plus > 0 && one && statement.get(plus - 1).isName()) {
            String column = statement.nameOf(statement.get(plus - 1));
            if (isAssigned(plus - 1, column)) {
                incremented.add(column);
            }
        }
    }

    private boolean isAssigned(int value, String column) {
        int equals = statement.is(value - 1, ".") ? value - 3 : value - 1;
        return statement.is(equals, "=") && isColumn(equals - 1, column);
    }

    private boolean isColumn(int i, String column) {
        return i >= 0
                && statement.get(i).isName()
                && statement.nameOf(statement.get(i)).equals(column);
    }
}
