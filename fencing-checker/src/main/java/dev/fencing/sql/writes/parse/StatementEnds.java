package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds where statements end. Results are cached: if many words such as UPDATE precede one distant end, scanning again
 * from each of them would take quadratic time.
 */
final class StatementEnds {

    private final TokenCursor code;
    private final Map<Key, Scanned> scanned = new HashMap<>();

    StatementEnds(TokenCursor code) {
        this.code = code;
    }

    /**
     * The cache key. Statements with the same first keyword, inside the same brackets, are ended by the same tokens.
     *
     * @param enclosing the index of the enclosing bracket
     * @param verb the statement's first keyword, which determines what the statement may contain
     */
    private record Key(int enclosing, String verb) {}

    /**
     * The result of scanning the statement that begins at {@code from} and ends at {@code end}.
     *
     * @param reusableUntil any statement with the same key that begins between {@code from} and this index also ends at
     *     {@code end}
     */
    private record Scanned(int from, int reusableUntil, int end) {}

    /** Returns the index after the last token of the statement whose first keyword is at {@code verb}. */
    int of(int verb) {
        Key key = new Key(code.enclosing(verb), code.has(verb) ? code.upperCase(verb) : "");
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
        // A CASE may have no visible END, because the END is in text that is computed at run time. After such a CASE,
        // keywords like ELSE may belong to it, so they do not end the statement.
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
            if (!inOpenCase && (token.is("END") || StatementStarts.endsBefore(code, verb, i))) {
                break;
            }
            if (reusableUntil < 0 && (inOpenCase || changesHowInsertEnds(verb, i))) {
                reusableUntil = i;
            }
        }
        int end = Math.min(i, limit);
        return new Scanned(verb, reusableUntil < 0 ? end : reusableUntil, end);
    }

    /**
     * Whether the word at {@code i} begins the rows of an INSERT (SELECT, VALUES, EXEC) or makes it a multi-table
     * insert (ALL, FIRST). Different keywords end the INSERT after that word, so the cached end is not valid for a
     * statement that begins later.
     */
    private boolean changesHowInsertEnds(int verb, int i) {
        return code.is(verb, "INSERT") && code.isAny(i, "SELECT", "VALUES", "EXEC", "EXECUTE", "ALL", "FIRST");
    }
}
