package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.clauses.SyntaxFault;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.Optional;

/**
 * Reports a statement that starts like a write but has unknown syntax, such as {@code UPDATE t quantity = 0}. It is
 * either invalid or uses a grammar that is not supported, so it cannot be proved fenced.
 */
final class MalformedWrites {

    private static final Verbs VERBS = Verbs.COMMON_WRITES.and("UPSERT");

    private static final String[] BEFORE_TABLE = {"INTO", "FROM", "ONLY", "TABLE", "LOW_PRIORITY", "IGNORE"};

    private MalformedWrites() {}

    /**
     * Adds a {@code Write.Unreadable} and returns true if a keyword such as UPDATE is at {@code verb}, and a table name
     * follows it.
     */
    static boolean parse(ParseContext context, int verb, int end) {
        TokenCursor code = context.code();
        if (!code.isAny(verb, VERBS)) {
            return false;
        }
        int at = verb + 1;
        while (at < end && code.isAny(at, BEFORE_TABLE)) {
            at++;
        }
        if (at >= end) {
            return false;
        }
        Optional<TargetNameParser.Found> table =
                TargetNameParser.at(code, at).filter(named -> !isType(code, named.end()));
        table.ifPresent(named -> context.unreadable(
                verb,
                end,
                named,
                IncompleteWrites.lacksClause(code, verb, named.end(), end)
                        ? SyntaxFault.INCOMPLETE
                        : SyntaxFault.UNKNOWN_SYNTAX));
        return table.isPresent();
    }

    /**
     * Whether this is a declaration such as {@code merge inventory%ROWTYPE}, where {@code merge} is the name of a
     * PL/SQL variable and starts no statement.
     */
    private static boolean isType(TokenCursor code, int afterName) {
        return code.is(afterName, "%") && code.isAny(afterName + 1, "ROWTYPE", "TYPE");
    }
}
