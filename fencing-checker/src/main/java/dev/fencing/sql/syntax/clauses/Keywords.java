package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.TokenKind;
import java.util.Optional;
import java.util.Set;

/**
 * Recognises the keywords that separate the clauses of a query or write. Many are also legal column names, as in
 * {@code WHERE a = 1 AND offset = 0 OR b = 2}. Ending the condition at such a column would hide the OR after it, so a
 * word counts as a keyword only where its clause can begin.
 */
public final class Keywords {

    /**
     * Keywords that must be followed by an operand. In {@code AND offset = 0}, for example, {@code offset} must be a
     * column, and cannot start an OFFSET clause.
     */
    private static final Set<String> BEFORE_OPERAND = words("""
            AND OR XOR NOT IS IN LIKE ILIKE RLIKE REGEXP BETWEEN DIV MOD ESCAPE COLLATE INTERVAL AS
            CASE WHEN THEN ELSE SELECT DISTINCT FROM JOIN ON WHERE HAVING BY""");

    /** Keywords that may follow a table name and must not be taken for its alias, as in {@code FROM jobs WHERE …}. */
    private static final Set<String> AFTER_TABLE = words("""
            ON USING JOIN INNER LEFT RIGHT FULL CROSS NATURAL OUTER STRAIGHT_JOIN APPLY LATERAL
            WHERE SET ORDER GROUP HAVING LIMIT RETURNING RETURN OUTPUT OPTION FROM FETCH OFFSET FOR WINDOW LOG INTO
            CONNECT START LOCK PROCEDURE QUALIFY UNION EXCEPT INTERSECT MINUS
            WITH USE FORCE IGNORE PARTITION SUBPARTITION TABLESAMPLE PIVOT UNPIVOT INDEXED MATCH_RECOGNIZE
            NOT AND OR WHEN THEN ELSE END DO DEFAULT KEY OVERRIDING ASC DESC
            VALUES SELECT INSERT UPDATE DELETE MERGE TABLE CALL IF BEGIN DECLARE EXEC EXECUTE COMMIT PRINT WHILE GO
            ALTER CREATE DROP""");

    private Keywords() {}

    /**
     * Returns the index of the clause, such as ORDER BY, that ends the WHERE condition beginning at {@code from}.
     * Returns {@code to} if no clause follows.
     */
    public static int endOfCondition(TokenCursor code, int from, int to) {
        return code.findFirst(
                code.next(from), to, i -> startsClause(code, i) || (code.is(i, "WITH") && code.closing(i + 1) > 0));
    }

    /**
     * Returns the index of the first keyword from {@code from} on that starts a clause such as WHERE or ORDER BY, or
     * {@code to} if there is none. The keyword FROM does not count.
     */
    public static int nextClause(TokenCursor code, int from, int to) {
        return code.findFirst(from, to, i -> startsClause(code, i));
    }

    /**
     * Whether the token at {@code i} is a set operator such as UNION, or starts a clause that may follow the FROM
     * clause, such as WHERE or ORDER BY.
     */
    static boolean startsClause(TokenCursor code, int i) {
        if (!code.mayBeKeyword(i)) {
            return false;
        }
        return switch (code.upperCase(i)) {
            case "WHERE", "HAVING", "INTO" -> true;
            case "UNION", "INTERSECT", "EXCEPT", "MINUS" -> isSetOperator(code, i);
            // GROUP and ORDER start no clause in WITHIN GROUP (…) or in MySQL's USE INDEX FOR ORDER BY.
            case "GROUP", "ORDER" -> !code.isAny(i - 1, "WITHIN", "FOR");
            case "FOR" ->
                !code.isAny(i + 1, "SYSTEM_TIME", "PORTION", "(", "JOIN", "ORDER", "GROUP")
                        && !code.isAny(i - 1, "NEXTVAL", "PREVVAL")
                        && !(code.is(i - 1, "VALUE") && code.isAny(i - 2, "NEXT", "PREVIOUS", "CURRENT"));
            case "ON" -> code.isAny(i + 1, "CONFLICT", "DUPLICATE") && !code.isAny(i + 2, ".", "=");
            case "WITH" -> code.isAny(i + 1, "CHECK", "CASCADED", "READ", "NO", "DATA", "LOCK", "UR", "CS", "RS", "RR");
            case "START" -> code.is(i + 1, "WITH");
            case "CONNECT" -> code.is(i + 1, "BY");
            case "LOG" -> code.is(i + 1, "ERRORS");
            case "LOCK" -> code.is(i + 1, "IN") && code.is(i + 2, "SHARE");
            case "BULK" -> code.is(i + 1, "COLLECT");
            case "LIMIT", "OFFSET", "FETCH", "WINDOW", "QUALIFY", "OPTION", "RETURNING", "RETURN" ->
                endsOperand(code, i - 1);
            default -> false;
        };
    }

    /** Whether UNION, INTERSECT, EXCEPT or MINUS is at {@code i}. */
    public static boolean isSetOperator(TokenCursor code, int i) {
        return code.mayBeKeyword(i)
                && (code.isAny(i, "UNION", "INTERSECT", "EXCEPT") || (code.is(i, "MINUS") && endsOperand(code, i - 1)));
    }

    /**
     * Whether an expression may end with the token at {@code i}. If not, as after {@code =} or AND, the next word is an
     * operand and cannot be an alias or start a clause.
     */
    static boolean endsOperand(TokenCursor code, int i) {
        if (code.isKind(i, TokenKind.SYMBOL)) {
            return code.isAny(i, ")", "]", "}");
        }
        return code.has(i) && !(code.mayBeKeyword(i) && BEFORE_OPERAND.contains(code.upperCase(i)));
    }

    /**
     * Returns the index after SQL Server's {@code TOP n [PERCENT] [WITH TIES]}, or {@code at} if there is no such
     * clause.
     */
    public static int afterTop(TokenCursor code, int at) {
        boolean count = code.is(at + 1, "(")
                || code.isKind(at + 1, TokenKind.NUMBER)
                || code.isKind(at + 1, TokenKind.PARAMETER)
                || (code.isKind(at + 1, TokenKind.HOLE) && !code.touches(at, at + 1));
        if (!code.is(at, "TOP") || !count) {
            return at;
        }
        int next = code.next(at + 1);
        next += code.is(next, "PERCENT") ? 1 : 0;
        return code.is(next, "WITH") && code.is(next + 1, "TIES") ? next + 2 : next;
    }

    /**
     * Parses {@code [AS] alias} after a table name, and returns the alias in lower case. Returns empty if there is no
     * alias at index {@code at}.
     */
    public static Optional<String> tableAlias(TokenCursor code, int at, int to) {
        int name = at < to && code.is(at, "AS") ? at + 1 : at;
        if (name >= to || !code.isName(name)) {
            return Optional.empty();
        }
        boolean keyword = code.isKind(name, TokenKind.WORD) && AFTER_TABLE.contains(code.upperCase(name));
        return keyword && name == at ? Optional.empty() : Optional.of(code.lowerCase(name));
    }

    /** Returns the words of a list that white space separates. */
    public static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }
}
