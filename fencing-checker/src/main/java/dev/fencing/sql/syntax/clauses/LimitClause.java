package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import java.util.Optional;

/**
 * A clause that only limits the number of rows: {@code LIMIT n} or {@code FETCH FIRST [n] ROWS ONLY}.
 *
 * @param count the token for {@code n}; empty if it is omitted, which means one row
 */
public record LimitClause(Optional<Token> count) {

    /** Parses one of a query's {@linkplain Select#clauses() clauses}. Returns empty for any other form. */
    static Optional<LimitClause> of(Tokens clause) {
        TokenCursor code = TokenCursor.of(clause);
        int size = code.size();
        if (code.is(0, "LIMIT") && size == 2) {
            return Optional.of(new LimitClause(Optional.of(code.get(1))));
        }
        boolean fetch = code.is(0, "FETCH")
                && code.is(1, "FIRST")
                && size <= 5
                && code.isAny(size - 2, "ROW", "ROWS")
                && code.is(size - 1, "ONLY");
        return fetch
                ? Optional.of(new LimitClause(size == 5 ? Optional.of(code.get(2)) : Optional.empty()))
                : Optional.empty();
    }
}
