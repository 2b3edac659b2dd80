package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.List;
import java.util.Optional;

/** A SQL expression for the time elapsed between {@code from} and {@code to}, such as {@code now() - locked_at}. */
record TimeBetween(Tokens from, Tokens to) {

    /**
     * Parses {@code to - from}, {@code TIMESTAMPDIFF(SECOND, from, to)}, {@code DATEDIFF} or {@code AGE}. Returns empty
     * for any other expression.
     */
    static Optional<TimeBetween> parse(Tokens value) {
        Tokens time = inSeconds(TermParser.withoutParentheses(value));
        TokenCursor cursor = TokenCursor.of(time);
        if (!cursor.isBalanced()) {
            return Optional.empty();
        }
        if (!cursor.endsWithParentheses(1)) {
            int minus = cursor.find(0, time.size(), "-");
            return minus > 0 && minus < time.size()
                    ? Optional.of(new TimeBetween(time.part(minus + 1, time.size()), time.part(0, minus)))
                    : Optional.empty();
        }
        List<Tokens> arguments = cursor.split(2, time.size() - 1);
        if (time.is(0, "AGE") || (time.is(0, "DATEDIFF") && arguments.size() == 2)) {
            return between(arguments, 1, 0);
        }
        return time.is(0, "TIMESTAMPDIFF") || time.is(0, "DATEDIFF") ? between(arguments, 1, 2) : Optional.empty();
    }

    /**
     * Returns {@code x} for PostgreSQL's {@code EXTRACT(EPOCH FROM x)}, which only converts an interval to seconds.
     * Returns any other expression unchanged.
     */
    private static Tokens inSeconds(Tokens time) {
        boolean extracts = time.is(0, "EXTRACT") && time.is(2, "EPOCH") && time.is(3, "FROM");
        return extracts && time.is(time.size() - 1, ")")
                ? TermParser.withoutParentheses(time.part(4, time.size() - 1))
                : time;
    }

    private static Optional<TimeBetween> between(List<Tokens> arguments, int from, int to) {
        return arguments.size() > Math.max(from, to)
                ? Optional.of(new TimeBetween(arguments.get(from), arguments.get(to)))
                : Optional.empty();
    }
}
