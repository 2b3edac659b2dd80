package dev.fencing.sql.writes.parse;

import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.TokenCursor;

/**
 * Recognises the statements that every database rejects because a required clause is missing. Dynamic SQL produces them
 * when none of its conditions holds, as in {@code UPDATE t WHERE id = ?} or a bare {@code INSERT INTO t}.
 */
final class IncompleteWrites {

    private IncompleteWrites() {}

    /** Whether the clause that must follow the table's name, which ends at {@code afterName}, is certainly missing. */
    static boolean lacksClause(TokenCursor code, int verb, int afterName, int end) {
        int next = afterName
                + Keywords.tableAlias(code, afterName, end)
                        .map(alias -> code.is(afterName, "AS") ? 2 : 1)
                        .orElse(0);
        if (code.is(verb, "UPDATE")) {
            next += next < end && code.is(next, "SET") ? 1 : 0;
            return next >= end || code.is(next, "WHERE");
        }
        return code.isAny(verb, "INSERT", "REPLACE")
                && (next >= end || (code.is(next, "ON") && code.isAny(next + 1, "DUPLICATE", "CONFLICT")));
    }
}
