package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A locking clause: {@code FOR UPDATE}, {@code FOR SHARE} and their variants, or MySQL's {@code LOCK IN SHARE MODE}.
 *
 * @param of all names after OF, in lower case: tables or aliases, or in Oracle columns with their qualifiers; empty if
 *     the clause locks all tables
 * @param skipLocked whether it has {@code SKIP LOCKED}
 * @param complete whether the parser understood every token of the clause
 */
public record LockClause(Mode mode, List<String> of, boolean skipLocked, boolean complete) {

    public LockClause {
        of = List.copyOf(of);
    }

    /** The strength of a row lock, from weak to strong. Each name spells the SQL keywords after FOR. */
    public enum Mode {
        KEY_SHARE,
        SHARE,
        NO_KEY_UPDATE,
        UPDATE;

        /** Whether only one transaction at a time can hold the lock. */
        public boolean isExclusive() {
            return this == UPDATE || this == NO_KEY_UPDATE;
        }
    }

    static Optional<LockClause> of(Tokens clause) {
        TokenCursor code = TokenCursor.of(clause);
        if (code.isPhrase(0, "LOCK", "IN", "SHARE", "MODE")) {
            return Optional.of(options(code, 4, Mode.SHARE));
        }
        for (Mode mode : Mode.values()) {
            String[] words = mode.name().split("_", -1);
            if (code.is(0, "FOR") && code.isPhrase(1, words)) {
                return Optional.of(options(code, 1 + words.length, mode));
            }
        }
        return Optional.empty();
    }

    private static LockClause options(TokenCursor code, int from, Mode mode) {
        List<String> of = new ArrayList<>();
        int i = from;
        while (code.has(i + 1) && (i == from ? code.is(i, "OF") : code.isAny(i, ",", "."))) {
            of.add(code.lowerCase(i + 1));
            i += 2;
        }
        boolean skipLocked = code.isPhrase(i, "SKIP", "LOCKED");
        if (skipLocked || (code.is(i, "WAIT") && code.isKind(i + 1, TokenKind.NUMBER))) {
            i += 2;
        } else if (code.is(i, "NOWAIT")) {
            i++;
        }
        return new LockClause(mode, of, skipLocked, i == code.size());
    }
}
