package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The WITH clause of a query or write.
 *
 * @param end the index of the first token after the clause, where the main query or write begins
 */
public record WithClause(List<CommonTable> tables, int end) {

    public WithClause {
        tables = List.copyOf(tables);
    }

    /**
     * A common table expression: {@code name [(columns)] AS (query)}.
     *
     * @param name in lower case
     * @param columns its column list in lower case; empty if it has none
     * @param query the query or write, without its parentheses
     */
    public record CommonTable(String name, List<String> columns, Tokens query) {

        public CommonTable {
            columns = List.copyOf(columns);
        }
    }

    /**
     * Parses the WITH clause that begins at token index {@code at}. Returns empty if there is none or it is malformed.
     */
    public static Optional<WithClause> at(TokenCursor code, int at, int to) {
        if (!code.is(at, "WITH")) {
            return Optional.empty();
        }
        List<CommonTable> tables = new ArrayList<>();
        int i = code.is(at + 1, "RECURSIVE") ? at + 2 : at + 1;
        while (i < to && code.isName(i)) {
            int as = code.closing(i + 1) > 0 ? code.next(i + 1) : i + 1;
            int open = as + 1;
            while (code.isAny(open, "NOT", "MATERIALIZED")) {
                open++;
            }
            if (!code.is(as, "AS") || code.closing(open) < 0) {
                break;
            }
            tables.add(new CommonTable(
                    code.lowerCase(i), code.columnNames(i + 1), code.part(open + 1, code.closing(open))));
            i = afterSearchAndCycle(code, code.next(open), to);
            if (!code.is(i, ",")) {
                return Optional.of(new WithClause(tables, i));
            }
            i++;
        }
        return Optional.empty();
    }

    /**
     * Skips the clauses {@code SEARCH … SET seq} and {@code CYCLE … SET mark [TO value DEFAULT value] [USING path]} of
     * a recursive query. Their commas separate columns, and must not be taken for the start of the next common table
     * expression.
     */
    private static int afterSearchAndCycle(TokenCursor code, int at, int to) {
        int i = at;
        while (i < to && code.isAny(i, "SEARCH", "CYCLE")) {
            i = code.find(i, to, "SET") + 2;
            if (code.is(i, "TO")) {
                i = code.find(i, to, "DEFAULT") + 2;
            }
            if (code.is(i, "USING")) {
                i += 2;
            }
        }
        return Math.min(i, to);
    }
}
