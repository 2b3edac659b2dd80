package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows of {@code VALUES (…), (…)}, which may also be written {@code ROW (…)}.
 *
 * @param end the index of the first token that belongs to no row
 */
public record ValueRows(List<List<Tokens>> rows, int end) {

    public ValueRows {
        rows = List.copyOf(rows);
    }

    /** Parses the rows that begin at {@code from}, the index after the keyword VALUES. */
    public static ValueRows at(TokenCursor code, int from, int to) {
        List<List<Tokens>> rows = new ArrayList<>();
        int i = from;
        for (; i < to; i = code.next(i)) {
            int close = code.closing(i);
            if (close > i && close < to) {
                rows.add(code.split(i + 1, close));
            } else if (!code.isAny(i, ",", "ROW")) {
                break;
            }
        }
        return new ValueRows(rows, i);
    }
}
