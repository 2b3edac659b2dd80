package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.WithClause;
import dev.fencing.sql.writes.Write;
import java.util.Optional;
import java.util.Set;

/**
 * Scans tokens for the start of each statement, including statements nested in parentheses, and passes it to the parser
 * for its kind.
 */
final class StatementDispatcher {

    private static final String[] AFTER_FORALL =
            Verbs.DML.and(";", "FORALL", "EXECUTE").toArray();

    private static final Verbs EXPLAINED =
            Verbs.COMMON_WRITES.and("WITH", "SELECT", "EXECUTE", "EXPLAIN", "CREATE", "TABLE", "VALUES");

    /** The keywords after which a statement may begin. */
    private static final Set<String> BEFORE_STATEMENT = Set.of(
            "BEGIN",
            "THEN",
            "ELSE",
            "LOOP",
            "DO",
            "REPEAT",
            "ATOMIC",
            "ALSO",
            "INSTEAD",
            "IS",
            "AS",
            "ROW",
            "TRY",
            "CATCH",
            "END",
            "DECLARE",
            "EXCEPTION",
            "TRAN",
            "TRANSACTION");

    /** The keywords after which a word such as UPDATE names a privilege, event or lock, and begins no statement. */
    private static final Set<String> BEFORE_NON_VERB =
            Set.of("FOR", "OF", "AFTER", "BEFORE", "GRANT", "REVOKE", "DENY");

    /** The verbs of statements that write. */
    private static final Set<String> WRITES = Verbs.WRITES.and("BULK").upperCase();

    /** The keywords that identify text as a SQL statement. */
    static final Set<String> VERBS = Verbs.STATEMENTS.and("VALUES").upperCase();

    /**
     * Keywords that start a T-SQL statement which another statement often follows without a semicolon, as in
     * {@code IF @n > 0 DELETE FROM t}.
     */
    private static final Set<String> CONTROL_KEYWORDS = Set.of(
            "IF", "WHILE", "DECLARE", "SET", "EXEC", "EXECUTE", "PRINT", "ELSE", "RETURN", "USE", "CREATE", "ALTER",
            "BEGIN");

    private final ParseContext context;
    private final TokenCursor code;
    private final RoutineParser routines;
    private final DynamicSqlParser dynamic;

    /** The index after the statement that was parsed last. Before it, only a statement in parentheses can begin. */
    private int statementEnd;

    /** Whether a statement has begun with one of {@link #CONTROL_KEYWORDS} since the last semicolon. */
    private boolean afterControlKeyword;

    private int forAllVerb = -1;

    private StatementDispatcher(ParseContext context) {
        this.context = context;
        this.code = context.code();
        this.routines = new RoutineParser(context);
        this.dynamic = new DynamicSqlParser(context);
    }

    /** Adds all writes in the context's tokens. */
    static void parse(ParseContext context) {
        StatementDispatcher dispatcher = new StatementDispatcher(context);
        dispatcher.parseAll();
        UnterminatedText.parse(context);
    }

    private void parseAll() {
        int i = parseClientCommand();
        while (i < code.size()) {
            if (code.is(i, ";")) {
                afterControlKeyword = false;
            } else if (code.isKind(i, TokenKind.WORD)) {
                int skipped = parseAtWord(i);
                if (skipped > i) {
                    i = skipped;
                    continue;
                }
            }
            i++;
        }
    }

    /**
     * Parses the commands of database clients that can write: psql's {@code \copy}, SQLite's {@code .import} and shell
     * commands. Returns the index at which to continue.
     */
    private int parseClientCommand() {
        if (code.is(0, "\\") && code.is(1, "copy")) {
            if (code.is(2, "(")) {
                return 2;
            }
            new BulkWriteParser(context, code, 1, code.size()).copy();
            return code.size();
        }
        if (code.is(0, ".") && code.is(1, "import")) {
            new BulkWriteParser(context, code, 1, code.size()).sqliteImport();
            return code.size();
        }
        if (context.level() == 0 && ShellCommandParser.isCommand(code)) {
            ShellCommandParser.parse(context, code.tokens());
            return code.size();
        }
        if (isTextFromVariable()) {
            context.add(new Write.UnknownText(code.tokens(), context.writeScope()));
        }
        return 0;
    }

    /**
     * Whether the statement's text comes from a variable and is therefore unknown: psql's {@code :statement;}, or a
     * <code>${…}</code> placeholder in place of the first keyword.
     */
    private boolean isTextFromVariable() {
        if (context.level() > 0 || !code.isKind(0, TokenKind.PARAMETER)) {
            return false;
        }
        return switch (code.firstCharacter(0)) {
            case ':' -> code.dialect().clientCommands() == Dialect.ClientCommands.PSQL;
            case '$' -> isTextPlaceholder(0) && hasUnknownVerb();
            default -> false;
        };
    }

    /**
     * Whether no keyword such as SELECT or UPDATE follows the <code>${…}</code> placeholders at the start of the
     * statement. The placeholders may then contain any statement.
     */
    private boolean hasUnknownVerb() {
        int i = 0;
        while (isTextPlaceholder(i)) {
            i++;
        }
        return i >= code.size() || !(code.isKind(i, TokenKind.WORD) && VERBS.contains(code.upperCase(i)));
    }

    /**
     * Parses the statement that begins at the word {@code i}, if any. Returns the index to skip to, or {@code i} to
     * continue with the next token.
     */
    private int parseAtWord(int i) {
        dynamic.parseCall(i);
        if (context.procedural() && i >= statementEnd && dynamic.parseEmbeddedExecute(i)) {
            return i;
        }
        if (i < statementEnd) {
            if (code.is(i - 1, "(")) {
                parseInParentheses(i);
            }
            return i;
        }
        if (!startsStatement(i)) {
            return i;
        }
        boolean first = i == 0 || !code.isKind(i - 1, TokenKind.SYMBOL) || code.is(i - 1, ";");
        afterControlKeyword |= first && CONTROL_KEYWORDS.contains(code.upperCase(i));
        if (code.is(i, "FORALL")) {
            forAllVerb = forAllBody(i);
            return parseStatement(forAllVerb);
        }
        return parseStatement(i);
    }

    /** Returns the start of the statement in Oracle's {@code FORALL i IN … UPDATE …}, or {@code i} if there is none. */
    private int forAllBody(int i) {
        int verb = code.find(i + 1, code.size(), AFTER_FORALL);
        return verb < code.size() && !code.isAny(verb, ";", "FORALL") ? verb : i;
    }

    private void parseInParentheses(int i) {
        int end = statementEnd;
        parseStatement(i);
        statementEnd = end;
    }

    private boolean startsStatement(int i) {
        if (i == 0 || i == statementEnd) {
            return true;
        }
        Token before = code.get(i - 1);
        return switch (before.kind()) {
            case WORD ->
                BEFORE_STATEMENT.contains(code.upperCase(i - 1))
                        || (code.is(i - 1, "QUERY") && code.is(i - 2, "RETURN"))
                        || (mayFollowWithoutSemicolon(i) && !BEFORE_NON_VERB.contains(code.upperCase(i - 1)));
            case SYMBOL ->
                before.is(";")
                        || before.is("(")
                        || before.is(")")
                        || before.is(">>")
                        || before.is(":")
                        || (mayFollowWithoutSemicolon(i) && !before.is(","));
            case HOLE -> true;
            case PARAMETER -> code.firstCharacter(i - 1) == '$' || mayFollowWithoutSemicolon(i);
            case STRING, NUMBER, QUOTED_NAME -> mayFollowWithoutSemicolon(i);
            case UNTERMINATED -> false;
        };
    }

    private boolean mayFollowWithoutSemicolon(int i) {
        return code.dialect().semicolonsAreOptional()
                || (afterControlKeyword && StatementStarts.unambiguouslyBegins(code, i));
    }

    /**
     * Parses the statement at {@code i}. Returns the index to skip to, or {@code i} if its tokens must still be
     * scanned.
     */
    private int parseStatement(int i) {
        Token verb = code.get(i);
        char first = Character.toUpperCase(verb.value().charAt(0));
        switch (first) {
            case 'U', 'D', 'I', 'M', 'R', 'T', 'C', 'L', 'B' -> {
                if (parseWrite(i)) {
                    return i;
                }
            }
            case 'W' -> {
                if (verb.is("WITH")) {
                    Optional<WithClause> with = WithClause.at(code, i, code.size());
                    if (with.isPresent()) {
                        context.declare(with.get().tables());
                        int main = with.get().end();
                        if (code.isAny(main, "WITH", "EXPLAIN", "DESCRIBE", "DESC", "ANALYZE", "ANALYSE")) {
                            return main;
                        }
                        if (code.isKind(main, TokenKind.WORD)) {
                            context.enterWithStatement(code.part(i, context.endOf(main)));
                            parseStatement(main);
                        } else {
                            statementEnd = context.endOf(i);
                        }
                        return i;
                    }
                }
            }
            case 'S', 'V' -> {
                if (verb.is("SELECT") || verb.is("VALUES")) {
                    statementEnd = context.endOf(i);
                    new BulkWriteParser(context, code, i, statementEnd).selectInto();
                    return i;
                }
            }
            default -> {}
        }
        return parseOtherStatement(i);
    }

    private boolean parseWrite(int i) {
        if (!WRITES.contains(code.upperCase(i))) {
            return false;
        }
        int end = context.endOf(i);
        // Clear any limit that an earlier statement exceeded. That statement was not a write, so there is nothing to
        // report.
        context.takeExceeded();
        boolean found = switch (code.upperCase(i)) {
            case "UPDATE" -> new UpdateParser(context, code, i, end).parse();
            case "DELETE" -> new DeleteParser(context, code, i, end).parse();
            case "INSERT", "REPLACE", "UPSERT" -> new InsertParser(context, code, i, end).parse();
            case "MERGE" -> new MergeParser(context, code, i, end).parse();
            case "TRUNCATE" -> new BulkWriteParser(context, code, i, end).truncate();
            case "COPY" -> new BulkWriteParser(context, code, i, end).copy();
            case "LOAD" -> new BulkWriteParser(context, code, i, end).load();
            case "BULK" -> new BulkWriteParser(context, code, i, end).bulkInsert();
            default -> false;
        };
        context.takeExceeded().ifPresent(limit -> context.unread(code.part(i, end), limit));
        if (found && code.is(i, "INSERT")) {
            parseInsertExec(i, end);
        }
        if (found || code.is(i, "COPY") || (isCertainlyVerb(i) && MalformedWrites.parse(context, i, end))) {
            statementEnd = end;
            return true;
        }
        return false;
    }

    /** Parses the dynamic SQL in SQL Server's {@code INSERT t EXEC ('…')}. */
    private void parseInsertExec(int insert, int end) {
        int exec = code.find(insert, end, "EXEC", "EXECUTE");
        boolean text = code.dialect().semicolonsAreOptional() || code.isAny(exec + 1, "(", "SP_EXECUTESQL");
        if (exec < end && text) {
            dynamic.parseStatement(exec);
        }
    }

    /**
     * Whether the word at {@code i} certainly starts a statement. After DECLARE, for example, {@code merge} may be the
     * name of a variable.
     */
    private boolean isCertainlyVerb(int i) {
        return i == 0
                || i == forAllVerb
                || (code.dialect().semicolonsAreOptional() && StatementStarts.unambiguouslyBegins(code, i))
                || code.is(i - 1, ";")
                || (code.isKind(i - 1, TokenKind.WORD)
                        && BEFORE_STATEMENT.contains(code.upperCase(i - 1))
                        && !code.is(i - 1, "DECLARE"));
    }

    private int parseOtherStatement(int i) {
        int next = i;
        switch (code.upperCase(i)) {
            case "EXPLAIN", "DESCRIBE", "DESC", "ANALYZE", "ANALYSE" -> next = parseExplain(i);
            case "CREATE", "ALTER" -> {
                RoutineParser.Result parsed = routines.parse(i);
                statementEnd = Math.max(statementEnd, parsed.statementEnd());
                next = parsed.resumeAt();
            }
            case "PROCEDURE", "FUNCTION" -> routines.enterNestedRoutine(i);
            case "DO" -> next = routines.parseDoBlock(i);
            case "FOR" -> LoopVariables.parse(context, i);
            case "DECLARE", "BEGIN" -> routines.enterAnonymousBlock(i);
            case "GRANT", "REVOKE", "DENY", "COMMENT", "LOCK", "DROP", "VACUUM" -> next = context.endOf(i);
            case "PREPARE", "EXECUTE", "EXEC" -> dynamic.parseStatement(i);
            case "SET" -> parseSetStatement(i);
            case "FLASHBACK" -> new BulkWriteParser(context, code, i, context.endOf(i)).flashback();
            case "WRITETEXT", "UPDATETEXT" -> new BulkWriteParser(context, code, i, context.endOf(i)).writeText();
            default -> {}
        }
        return next;
    }

    /** Parses MariaDB's {@code SET STATEMENT setting = value FOR DELETE …}. */
    private void parseSetStatement(int i) {
        int verb = code.is(i + 1, "STATEMENT") ? code.find(i, code.size(), "FOR", ";") + 1 : code.size();
        if (verb < code.size() && code.isKind(verb, TokenKind.WORD)) {
            if (code.is(verb, "EXECUTE")) {
                dynamic.parseStatement(verb);
            } else {
                parseWrite(verb);
            }
        }
    }

    /**
     * Handles EXPLAIN and its synonyms, and returns the index at which to continue. The explained statement is skipped
     * because it does not run. The exceptions are {@code EXPLAIN ANALYZE} and MariaDB's {@code ANALYZE}, which do run
     * it.
     */
    private int parseExplain(int i) {
        boolean analyses = code.is(i, "ANALYZE") || code.is(i, "ANALYSE");
        boolean explains = code.is(i, "EXPLAIN");
        int at = i + 1;
        while (at < code.size() && !code.is(at, ";")) {
            if (code.closing(at) > 0) {
                analyses |= explains && enablesAnalyze(at);
                at = code.closing(at) + 1;
                continue;
            }
            if (code.isAny(at, EXPLAINED)) {
                break;
            }
            analyses |= explains && code.isAny(at, "ANALYZE", "ANALYSE");
            if (!explains && !code.isAny(at, "FORMAT", "=", "JSON", "EXTENDED", "PARTITIONS")) {
                return i;
            }
            at++;
        }
        if (!analyses) {
            return endOfExplained(at);
        }
        if (code.is(at, "EXPLAIN")) {
            // EXPLAIN cannot be nested, so the second one begins a new statement.
            return at;
        }
        if (code.isKind(at, TokenKind.WORD)) {
            parseStatement(at);
        }
        return i;
    }

    /** Returns the end of an explained statement, which may begin with a WITH clause. */
    private int endOfExplained(int at) {
        return context.endOf(
                WithClause.at(code, at, code.size()).map(WithClause::end).orElse(Math.min(at, code.size())));
    }

    /**
     * Whether the options of EXPLAIN that open at {@code open} enable ANALYZE, as {@code (ANALYZE, BUFFERS)} does and
     * {@code (ANALYZE false)} does not.
     */
    private boolean enablesAnalyze(int open) {
        for (int i = open + 1; i < code.closing(open); i++) {
            if (code.isAny(i, "ANALYZE", "ANALYSE") && (code.is(i - 1, ",") || i == open + 1)) {
                String value = code.has(i + 1) ? code.lowerCase(i + 1) : "";
                return !Set.of("false", "off", "0").contains(value);
            }
        }
        return false;
    }

    /**
     * Whether the token is a placeholder such as <code>${x}</code>. Unlike a bind parameter, it is replaced by
     * arbitrary text before the SQL runs.
     */
    private boolean isTextPlaceholder(int i) {
        return code.isKind(i, TokenKind.PARAMETER)
                && code.tokens().text().text().startsWith("${", code.get(i).start());
    }
}
