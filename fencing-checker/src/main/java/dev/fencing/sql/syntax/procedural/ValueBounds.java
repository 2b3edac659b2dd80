package dev.fencing.sql.syntax.procedural;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.Set;

/** Finds where an assigned value ends in procedural code, whose statements need not end with a semicolon. */
final class ValueBounds {

    /** Keywords that are followed by a statement in a routine body. */
    private static final Set<String> BEFORE_STATEMENT =
            Keywords.words("BEGIN DECLARE THEN ELSE LOOP REPEAT DO IS AS EXCEPTION ATOMIC");

    /**
     * Keywords that start a statement other than an assignment. In {@code IF x = 1}, for example, the equals sign is a
     * comparison.
     */
    private static final Set<String> VERBS = Keywords.words("""
            SELECT UPDATE DELETE INSERT MERGE WITH IF ELSIF ELSEIF WHILE UNTIL RETURN EXECUTE EXEC CASE WHEN FOR
            CREATE ALTER PERFORM RAISE CALL FETCH OPEN CLOSE END EXIT CONTINUE CURSOR TYPE PROCEDURE FUNCTION
            REPLACE TRUNCATE ASSERT LEAVE ITERATE""");

    private ValueBounds() {}

    /** Returns whether a statement of a routine body may start after the token at {@code i}. */
    static boolean precedesStatement(TokenCursor code, int i) {
        return code.is(i, ";") || isOneOf(code, i, BEFORE_STATEMENT);
    }

    /** Returns whether the token at {@code i} starts a statement that is not an assignment. */
    static boolean isVerb(TokenCursor code, int i) {
        return isOneOf(code, i, VERBS);
    }

    /** Returns the index of the first token after the assigned value that starts at index {@code from}. */
    static int end(TokenCursor code, int from) {
        return code.findFirst(
                from, code.size(), i -> code.isAny(i, ";", ",", ")") || (i > from && startsClause(code, i)));
    }

    /**
     * Returns whether the token at {@code i} starts a new clause or statement, and so ends an assigned value. After an
     * operator, a keyword that begins a function call or a CASE expression is still part of the value, as in {@code a
     * || REPLACE(…)}.
     */
    private static boolean startsClause(TokenCursor code, int i) {
        boolean afterOperator = code.isKind(i - 1, TokenKind.SYMBOL) && !code.is(i - 1, ")");
        if (afterOperator && (code.is(i + 1, "(") || code.groupEnd(i) > 0)) {
            return false;
        }
        return isVerb(code, i) || code.isAny(i, "SET", "ELSE", "FROM", "WHERE", "DECLARE", "BEGIN");
    }

    private static boolean isOneOf(TokenCursor code, int i, Set<String> keywords) {
        return code.isKind(i, TokenKind.WORD) && keywords.contains(code.upperCase(i));
    }
}
