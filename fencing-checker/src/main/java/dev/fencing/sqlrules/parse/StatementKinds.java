package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.WithClause;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Determines what kind of statement a SQL string starts with, for the Java analysis. Leading comments are skipped. The
 * <em>main verb</em> is the first keyword, or the keyword after a WITH clause, such as UPDATE in {@code WITH s AS
 * (SELECT …) UPDATE …}.
 */
public final class StatementKinds {

    /** Matches the first keyword of a query, or the first characters of a comment that may precede it. */
    private static final Pattern QUERY_START = Pattern.compile("(?i)\\s*+(?:SELECT|WITH|FROM|/\\*|--|#)");

    private StatementKinds() {}

    /**
     * Whether a string starts with SELECT, WITH, FROM or a comment. Call this before {@link #isTableQuery}, to avoid
     * parsing strings that cannot be queries.
     */
    public static boolean mayBeQuery(String text) {
        return QUERY_START.matcher(text).lookingAt();
    }

    /**
     * Whether the statement starts with SELECT or WITH, selects from a table and returns rows. That excludes
     * {@code SELECT now()}, and {@code WITH … INSERT} without RETURNING. An HQL query may also start with FROM.
     */
    public static boolean isTableQuery(ParsedSql sql) {
        TokenCursor code = TokenCursor.of(sql.tokens());
        int verb = mainVerb(code);
        if (isWriteVerb(code, verb) && code.find(verb, code.size(), "RETURNING", "OUTPUT") == code.size()) {
            return false;
        }
        return code.is(0, "FROM")
                || (code.isAny(0, "SELECT", "WITH")
                        && Select.allIn(code.tokens()).stream()
                                .anyMatch(select -> !select.from().isEmpty()));
    }

    /**
     * Whether the statement returns no row if its write changes none, as {@code UPDATE … RETURNING sku} does. This is
     * not known for a write inside WITH: {@code WITH u AS (UPDATE …) SELECT count(*) FROM u} always returns a row.
     */
    public static boolean returnsOnlyWrittenRows(ParsedSql sql) {
        TokenCursor code = TokenCursor.of(sql.tokens());
        int verb = mainVerb(code);
        return isWriteVerb(code, verb)
                && (verb == 0 || sql.writes().stream().allMatch(write -> startsAt(write, code, verb)));
    }

    /** Whether such a statement has a clause that returns rows at all. */
    public static boolean returnsWrittenRows(ParsedSql sql) {
        return returnsOnlyWrittenRows(sql) && sql.tokens().hasAny("RETURNING", "OUTPUT");
    }

    /** Whether it may generate a key, or calls {@code LAST_INSERT_ID} with an argument. */
    public static boolean setsLastInsertId(ParsedSql sql) {
        Tokens tokens = sql.tokens();
        return tokens.isAny(0, "INSERT", "REPLACE", "CALL")
                || IntStream.range(0, tokens.size())
                        .anyMatch(at -> tokens.is(at, "LAST_INSERT_ID") && !tokens.is(at + 2, ")"));
    }

    /**
     * Whether the statement is a query that selects only plain columns or constants, and so has no row if it finds
     * none.
     */
    public static boolean returnsOnlyFoundRows(ParsedSql sql) {
        return sql.writes().isEmpty()
                && Query.of(sql.tokens())
                        .plainSelect()
                        .filter(select -> select.items().stream()
                                .allMatch(item -> item.column().isPresent()
                                        || item.value().size() == 1))
                        .isPresent();
    }

    /** If the main verb is UPDATE, returns the names of the updated tables or entities, exactly as written. */
    public static List<String> updatedNames(ParsedSql sql) {
        return mainUpdates(sql).stream()
                .map(write -> write.target().written().asWritten())
                .toList();
    }

    /**
     * If the main verb is UPDATE, returns its writes, one for each table that it updates. Otherwise returns an empty
     * list without parsing the writes.
     */
    static List<Write.ToTable> mainUpdates(ParsedSql sql) {
        TokenCursor code = TokenCursor.of(sql.tokens());
        int verb = mainVerb(code);
        if (!code.is(verb, "UPDATE")) {
            return List.of();
        }
        return sql.writes().stream()
                .filter(write -> write instanceof Write.ToTable && startsAt(write, code, verb))
                .map(Write.ToTable.class::cast)
                .toList();
    }

    private static boolean isWriteVerb(TokenCursor code, int i) {
        return code.isAny(i, Verbs.DML);
    }

    private static int mainVerb(TokenCursor code) {
        return WithClause.at(code, 0, code.size()).map(WithClause::end).orElse(0);
    }

    private static boolean startsAt(Write write, TokenCursor code, int verb) {
        return write.at().text().equals(code.tokens().text())
                && write.at().start() == code.get(verb).start();
    }
}
