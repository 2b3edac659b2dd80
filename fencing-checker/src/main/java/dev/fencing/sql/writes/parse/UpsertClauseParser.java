package dev.fencing.sql.writes.parse;

import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses {@code ON CONFLICT} and {@code ON DUPLICATE KEY UPDATE}. */
final class UpsertClauseParser {

    private UpsertClauseParser() {}

    /**
     * Returns what the INSERT does if the row already exists. There is one result per clause, because SQLite allows
     * several ON CONFLICT clauses.
     *
     * @param whole the INSERT from its VALUES or query to its end
     * @param from the index at which ON CONFLICT or ON DUPLICATE KEY would begin
     */
    static List<Write.OnExisting> parse(ParseContext context, Range whole, int from, boolean ignores) {
        TokenCursor code = context.code();
        List<Write.OnExisting> found = new ArrayList<>();
        int i = from;
        while (i < whole.to() && code.is(i, "ON")) {
            int next = nextClause(code, i + 1, whole.to());
            if (code.is(i + 1, "DUPLICATE")) {
                int update = code.find(i, next, "UPDATE");
                int end = code.find(update, next, "RETURNING");
                Optional<Write.RowAlias> incoming = rowAlias(code, whole.from(), from);
                found.add(new Write.OnExisting.Assigns(incoming, AssignmentParser.parse(code, update + 1, end)));
            } else if (code.is(i + 1, "CONFLICT")) {
                found.add(conflict(code, i, next));
            } else {
                break;
            }
            i = next;
        }
        if (found.isEmpty()) {
            found.add(ignores ? new Write.OnExisting.Keeps() : new Write.OnExisting.Fails());
        }
        return found;
    }

    private static int nextClause(TokenCursor code, int from, int to) {
        return code.findFirst(
                from, to, i -> (code.is(i, "ON") && code.is(i + 1, "CONFLICT")) || code.is(i, "RETURNING"));
    }

    private static Write.OnExisting conflict(TokenCursor code, int from, int to) {
        int action = code.find(from, to, "DO");
        if (action == to || code.is(action + 1, "NOTHING")) {
            return new Write.OnExisting.Keeps();
        }
        int set = code.find(action, to, "SET");
        int where = code.find(set, to, "WHERE");
        List<Assignment> assignments = AssignmentParser.parse(code, Math.min(set + 1, where), where);
        Condition condition = where < to
                ? new Condition(List.of(code.part(where + 1, Keywords.endOfCondition(code, where + 1, to))))
                : Condition.none();
        return new Write.OnExisting.Updates("excluded", assignments, condition);
    }

    /** Parses MySQL's alias for the row being inserted: {@code VALUES (…) AS new ON DUPLICATE KEY …}. */
    private static Optional<Write.RowAlias> rowAlias(TokenCursor code, int from, int to) {
        int as = -1;
        for (int i = from; i < to; i = code.next(i)) {
            if (code.is(i, "AS")) {
                as = i;
            }
        }
        if (as < 0 || !code.isName(as + 1) || code.is(from, "SELECT")) {
            return Optional.empty();
        }
        List<String> renamed = code.is(as + 2, "(") ? code.columnNames(as + 2) : List.of();
        return Optional.of(new Write.RowAlias(code.lowerCase(as + 1), renamed));
    }
}
