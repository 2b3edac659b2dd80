package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.Set;

/** Finds queries that return a row even if their WHERE clause matches nothing, as {@code SELECT count(*)} does. */
final class Aggregates {

    private static final Set<String> STANDARD = Set.of("count", "sum", "min", "max", "avg");

    private Aggregates() {}

    /**
     * Whether the query may return a row even if its WHERE clause matches nothing, as {@code SELECT max(x)} does. Users
     * can define their own aggregate functions, so any call with a column as an argument may be an aggregate. Returns
     * false if the query groups by plain columns, or if it selects a plain column and has neither HAVING nor a standard
     * aggregate such as COUNT.
     */
    static boolean mayReturnRowWithoutInput(Select select) {
        Tokens tail = select.tail();
        if (tail.is(0, "GROUP")) {
            return select.clauses().get(0).hasAny("(", "ROLLUP");
        }
        if (tail.is(0, "HAVING") || select.values().stream().anyMatch(Aggregates::callsStandard)) {
            return true;
        }
        return !select.from().isEmpty()
                && !select.from().tokens().is(0, "DUAL")
                && select.values().stream().noneMatch(item -> TermParser.parse(item) instanceof Term.Column)
                && select.values().stream().anyMatch(Aggregates::callsOnColumn);
    }

    private static boolean callsStandard(Tokens item) {
        TokenCursor cursor = TokenCursor.of(item);
        for (int i = 0; i < item.size(); i = item.is(i + 1, "SELECT") ? cursor.next(i) : i + 1) {
            if (item.is(i + 1, "(") && STANDARD.contains(item.nameOf(item.get(i)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean callsOnColumn(Tokens item) {
        boolean called = false;
        for (int i = 0; i < item.size(); i++) {
            if (item.get(i).isName()) {
                if (item.is(i + 1, "(")) {
                    called |= !item.is(i, "CAST");
                } else if (called) {
                    return true;
                }
            }
        }
        return false;
    }
}
