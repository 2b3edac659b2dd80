package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.Optional;
import java.util.Set;

/** Detects where a new statement begins without a semicolon before it, as SQL Server allows. */
final class StatementStarts {

    /** The keywords that always begin a statement, for databases in which semicolons are optional. */
    private static final Set<String> STATEMENT_KEYWORDS = Verbs.STANDARD_WRITES
            .and(Verbs.DDL)
            .and(
                    "SELECT",
                    "DECLARE",
                    "IF",
                    "WHILE",
                    "BEGIN",
                    "PRINT",
                    "EXEC",
                    "EXECUTE",
                    "RETURN",
                    "COMMIT",
                    "ROLLBACK",
                    "RAISERROR",
                    "THROW",
                    "GOTO",
                    "FETCH",
                    "OPEN",
                    "CLOSE",
                    "DEALLOCATE",
                    "WAITFOR",
                    "GRANT",
                    "REVOKE",
                    "DENY",
                    "USE",
                    "SAVE",
                    "BREAK",
                    "CONTINUE",
                    "GO",
                    "BULK",
                    "WRITETEXT",
                    "UPDATETEXT")
            .upperCase();

    private StatementStarts() {}

    /**
     * Whether the statement that begins at {@code verb} ends before the word at {@code i}. The word must be outside any
     * CASE expression, so that an ELSE can be taken for part of an enclosing IF.
     */
    static boolean endsBefore(TokenCursor code, int verb, int i) {
        if (code.isAny(i, "ELSE", "ELSIF", "ELSEIF")) {
            return !isMultiTableInsert(code, verb);
        }
        return i > verb
                && (code.dialect().semicolonsAreOptional()
                        ? beginsNewStatement(code, verb, i)
                        : unambiguouslyBegins(code, i));
    }

    /** Whether the verb is Oracle's {@code INSERT ALL} or {@code INSERT FIRST}, which may contain an ELSE. */
    static boolean isMultiTableInsert(TokenCursor code, int verb) {
        return code.is(verb, "INSERT") && code.isAny(verb + 1, "ALL", "FIRST") && code.isAny(verb + 2, "INTO", "WHEN");
    }

    /**
     * Whether the tokens at {@code i} can only be the start of a write or an EXEC, such as {@code DELETE FROM t} or
     * {@code EXEC ('…')}. They count as a new statement in every dialect: a database that requires semicolons would
     * reject the text, so it must be meant for one that does not.
     */
    static boolean unambiguouslyBegins(TokenCursor code, int i) {
        if (code.isAny(i - 1, "FOR", "THEN", "ON", ",", "OF", "AFTER", "OR", "EXPLAIN")) {
            return false;
        }
        if (code.is(i, "UPDATE")) {
            Optional<TargetNameParser.Found> table = TargetNameParser.at(code, i + 1);
            return table.isPresent()
                    && !code.is(i + 1, "SET")
                    && code.is(table.get().end(), "SET");
        }
        if (code.isAny(i, "EXEC", "EXECUTE")) {
            return code.is(i + 1, "(")
                    && (code.isKind(i + 2, TokenKind.STRING) || code.isKind(i + 2, TokenKind.PARAMETER));
        }
        boolean verb = (code.is(i, "DELETE") && code.is(i + 1, "FROM"))
                || ((code.is(i, "INSERT") || code.is(i, "MERGE")) && code.is(i + 1, "INTO"));
        return verb && ObjectName.startsAt(code, i + 2);
    }

    /** Whether the word at {@code i} begins a new statement instead of continuing the one at {@code verb}. */
    private static boolean beginsNewStatement(TokenCursor code, int verb, int i) {
        String word = code.upperCase(i);
        boolean merge = code.is(verb, "MERGE");
        return switch (word) {
            case "SELECT" ->
                (!code.is(verb, "INSERT") && !followsSetOperator(code, i))
                        || (code.is(verb, "INSERT") && hasSource(code, verb, i) && !followsSetOperator(code, i));
            case "EXEC", "EXECUTE" -> !code.is(verb, "INSERT") || hasSource(code, verb, i);
            case "INSERT", "UPDATE", "DELETE" ->
                !code.isAny(i - 1, "THEN", "FOR", ",", "ON", "WITH") && !(merge && code.is(i - 1, "THEN"));
            case "MERGE" -> !code.isAny(i + 1, "JOIN", "UNION") && !code.is(i - 1, "INNER");
            case "FETCH" -> !code.isAny(i + 1, "NEXT", "FIRST") || !code.isAny(i - 1, "ROWS", "ROW");
            case "SET" -> !merge && code.isKind(i + 1, TokenKind.PARAMETER) && !code.is(verb, "UPDATE");
            case "USE" -> !code.is(i + 1, "INDEX") && !code.is(i + 1, "PLAN") && !code.is(i + 1, "HINT");
            case "ENABLE", "DISABLE" -> code.is(i + 1, "TRIGGER") && !code.is(verb, "ALTER");
            case "BULK" -> !code.is(i - 1, "INSERT");
            case "WITH" -> code.is(i + 2, "AS") || code.is(i + 2, "(");
            default -> STATEMENT_KEYWORDS.contains(word);
        };
    }

    private static boolean followsSetOperator(TokenCursor code, int i) {
        return Keywords.isSetOperator(code, i - 1) || code.is(i - 1, "ALL");
    }

    /** Whether the INSERT at {@code verb} already has its VALUES, query or EXEC before {@code i}. */
    private static boolean hasSource(TokenCursor code, int verb, int i) {
        int open = code.enclosing(i - 2);
        boolean afterQuery =
                code.is(open, "(") && code.closing(open) == i - 1 && code.isAny(open + 1, "SELECT", "WITH");
        return afterQuery || code.find(verb, i, "SELECT", "VALUES", "EXEC", "EXECUTE") < i;
    }
}
