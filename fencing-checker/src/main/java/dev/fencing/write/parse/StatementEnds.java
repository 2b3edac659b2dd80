package dev.fencing.write.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.syntax.TokenCursor;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Finds where statements end. Scanned ranges are cached, because input with many apparent verbs or unclosed parentheses
 * would otherwise take quadratic time.
 */
final class StatementEnds {

    private final TokenCursor code;
    private final Map<Key, Scanned> scanned = new HashMap<>();

    StatementEnds(TokenCursor code) {
        this.code = code;
    }

    /**
     * Identifies verbs whose statements end at the same tokens.
     *
     * @param enclosing the index of the enclosing bracket
     * @param verb the keyword, which determines what the statement may contain
     */
    private record Key(int enclosing, String verb) {}

    /**
     * A range that has been scanned.
     *
     * @param reusableUntil a verb with the same key before this index has the same end
     */
    private record Scanned(int from, int reusableUntil, int end) {}

    /** Returns the end of the statement whose verb is at {@code verb}. */
    int of(int verb) {
        Key key = new Key(
                code.enclosing(verb), code.has(verb) ? code.get(verb).value().toUpperCase(Locale.ROOT) : "");
        Scanned known = scanned.get(key);
        if (known == null || verb < known.from || verb >= known.reusableUntil) {
            known = scan(verb);
            scanned.put(key, known);
        }
        return known.end;
    }

    private Scanned scan(int verb) {
        int reusableUntil = -1;
        int open = code.enclosing(verb);
        int limit = open < 0 ? code.size() : code.groupEnd(open);
        // A dynamic part may hold the END of a CASE. After that, ELSE and other keywords end nothing.
        boolean inOpenCase = false;
        int i = verb;
        for (; i < limit; i = code.next(i)) {
            Token token = code.get(i);
            if (token.is(";") || token.is(")")) {
                break;
            }
            if (!code.mayBeKeyword(i)) {
                continue;
            }
            inOpenCase |= token.is("CASE") && code.groupEnd(i) < 0;
            if (!inOpenCase && (token.is("END") || Clauses.endsBefore(code, verb, i))) {
                break;
            }
            if (reusableUntil < 0 && (inOpenCase || isSource(verb, i))) {
                reusableUntil = i;
            }
        }
        int end = Math.min(i, limit);
        return new Scanned(verb, reusableUntil < 0 ? end : reusableUntil, end);
    }

    /** Whether the word begins an INSERT's source or makes it a multi-table insert. Both change which words end it. */
    private boolean isSource(int verb, int i) {
        return code.is(verb, "INSERT") && code.isAny(i, "SELECT", "VALUES", "EXEC", "EXECUTE", "ALL", "FIRST");
    }
}
