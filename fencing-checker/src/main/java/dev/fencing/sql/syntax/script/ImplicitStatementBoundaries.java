package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.lex.Scanner;

/**
 * Finds writes that follow another statement without a semicolon, as SQL Server allows.
 *
 * <p>The script is split only before writes, so that a comment before a write is attached to that write. Any other
 * statement without a semicolon before it remains part of the preceding statement.
 */
final class ImplicitStatementBoundaries {

    private final boolean allowed;
    private int parentheses;
    private boolean started;
    private boolean routine;
    private boolean awaitsMainVerb;
    private boolean setsOption;
    private boolean permissions;
    private boolean mayFollow = true;
    private boolean afterOn;

    ImplicitStatementBoundaries(Dialect dialect) {
        this.allowed = dialect.semicolonsAreOptional();
    }

    void reset() {
        parentheses = 0;
        started = false;
        routine = false;
        awaitsMainVerb = false;
        setsOption = false;
        permissions = false;
        mayFollow = true;
        afterOn = false;
    }

    /** Returns whether a new statement starts at the scanner's current token. */
    boolean begins(Scanner at) {
        if (!allowed || routine || permissions || parentheses > 0 || awaitsMainVerb || !mayFollow) {
            return false;
        }
        if (afterOn && !setsOption) {
            return false;
        }
        return isVerb(at);
    }

    private static boolean isVerb(Scanner at) {
        return at.isWord("UPDATE")
                || at.isWord("DELETE")
                || at.isWord("INSERT")
                || at.isWord("MERGE")
                || at.isWord("TRUNCATE")
                || at.isWord("BULK");
    }

    void accept(Scanner at) {
        if (!allowed) {
            return;
        }
        if (!started) {
            started = true;
            awaitsMainVerb = at.isWord("WITH");
            setsOption = at.isWord("SET");
            permissions = at.isWord("GRANT") || at.isWord("DENY") || at.isWord("REVOKE");
        }
        if (at.kind == TokenKind.SYMBOL) {
            if (at.isSymbol('(')) {
                parentheses++;
            } else if (at.isSymbol(')')) {
                parentheses = Math.max(0, parentheses - 1);
            }
        }
        if (awaitsMainVerb && parentheses == 0) {
            awaitsMainVerb = !isVerb(at) && !at.isWord("SELECT");
        }
        routine |= at.isWord("PROCEDURE") || at.isWord("PROC") || at.isWord("FUNCTION") || at.isWord("TRIGGER");
        mayFollow = !(at.isWord("FOR")
                || at.isWord("THEN")
                || at.isWord("AFTER")
                || at.isWord("OF")
                || at.isWord("INSERT")
                || at.isWord("BULK")
                || at.isWord("WRITETEXT")
                || at.isWord("UPDATETEXT")
                || at.isSymbol(','));
        afterOn = at.isWord("ON");
    }
}
