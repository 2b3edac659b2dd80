package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.FromClause;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.SyntaxFault;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.WithClause.CommonTable;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.script.Batch;
import dev.fencing.sql.writes.NestedSql;
import dev.fencing.sql.writes.ParsedStatement;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parser's state for one statement, routine body or dynamic SQL string: the current scope and the writes found so
 * far.
 */
final class ParseContext {

    private final TokenCursor code;
    private final List<Write> writes;

    /** The nesting depth of SQL in strings: 0 for a top-level statement, 1 for a string that it executes, and so on. */
    private final int level;

    private final Batch batch;
    private final Map<String, CommonTable> ctes = new HashMap<>();
    private WriteScope writeScope;
    private boolean procedural;

    private final List<NestedSql> executed;
    private final Map<Tokens, Tokens> withClauses;
    private Optional<Tokens> withStatement = Optional.empty();
    private final StatementEnds ends;
    private final boolean hasHoles;

    /** The index of the last opening parenthesis that is never closed, or -1. */
    private final int lastUnclosed;

    private Optional<Limit> exceeded = Optional.empty();

    /** Creates the context for a top-level statement. */
    ParseContext(TokenCursor code, WriteScope writeScope, Batch batch) {
        this(code, writeScope, 0, batch, new ArrayList<>(), new ArrayList<>(), new HashMap<>());
    }

    private ParseContext(
            TokenCursor code,
            WriteScope writeScope,
            int level,
            Batch batch,
            List<Write> writes,
            List<NestedSql> executed,
            Map<Tokens, Tokens> withClauses) {
        this.code = code;
        this.ends = new StatementEnds(code);
        this.hasHoles = code.tokens().has(TokenKind.HOLE);
        this.lastUnclosed = lastUnclosed(code);
        this.writeScope = writeScope;
        this.level = level;
        this.batch = batch;
        this.writes = writes;
        this.executed = executed;
        this.withClauses = withClauses;
    }

    /**
     * Returns a context for parsing other tokens of the same statement. Its writes are added to this context's result.
     */
    ParseContext over(TokenCursor other, WriteScope scope) {
        return new ParseContext(other, scope, level, batch, writes, executed, withClauses);
    }

    /**
     * Returns a context for parsing the SQL inside a string. If the string is nested too deeply or is too large, adds a
     * {@link Write.Unread} and returns empty. All SQL in strings must be parsed through this method, so that the limits
     * apply.
     */
    Optional<ParseContext> nested(SqlText content, WriteScope inside, Batch shared) {
        Optional<Limit> limit = level >= Limit.NESTED_SQL.value()
                ? Optional.of(Limit.NESTED_SQL)
                : Lexer.exceeded(content, 0, content.length(), dialect());
        if (limit.isPresent()) {
            add(new Write.Unread(Tokens.opaque(content, 0, content.length()), inside, limit.get()));
            return Optional.empty();
        }
        TokenCursor inner = TokenCursor.of(Lexer.tokens(content, dialect()), dialect());
        return Optional.of(new ParseContext(inner, inside, level + 1, shared, writes, new ArrayList<>(), withClauses));
    }

    /**
     * Records SQL that this statement runs from a string, such as the body of a {@code DO} block, which {@code inner}
     * has parsed. Any DDL in that SQL is later applied to the schema.
     */
    void executes(Token origin, ParseContext inner) {
        executed.add(new NestedSql(origin, inner.code.tokens(), inner.executed));
    }

    /**
     * Remembers a statement that begins with WITH, so that its writes can be linked to it. A WITH statement nested in
     * the one already remembered is ignored.
     */
    void enterWithStatement(Tokens statement) {
        if (withStatement.isEmpty() || withStatement.get().end() <= statement.start()) {
            withStatement = Optional.of(statement);
        }
    }

    ParsedStatement result() {
        return new ParsedStatement(code.tokens(), writes, executed, withClauses);
    }

    TokenCursor code() {
        return code;
    }

    Dialect dialect() {
        return code.dialect();
    }

    boolean procedural() {
        return procedural;
    }

    Batch batch() {
        return batch;
    }

    int level() {
        return level;
    }

    WriteScope writeScope() {
        return writeScope;
    }

    /** Enters the body of a routine or block. */
    void enter(WriteScope inner) {
        writeScope = inner;
        procedural = true;
    }

    /** Sets the scope of the writes that follow. Unlike {@link #enter}, it does not start a routine body or block. */
    void setScope(WriteScope other) {
        writeScope = other;
    }

    /** Returns the common table expression that a FROM item names, if any. */
    Optional<CommonTable> cte(JoinedTables.Item item) {
        return item.table().flatMap(TargetNameParser.Found::simple).map(ctes::get);
    }

    void add(Write write) {
        writes.add(write);
        enclosingWithStatement(write.at()).ifPresent(statement -> withClauses.put(write.at(), statement));
    }

    /**
     * Reports a write whose tables could not all be found because of a limit. The skipped SQL includes the statement's
     * WITH clause, because that may name the tables.
     */
    void unread(Tokens write, Limit limit) {
        add(new Write.Unread(
                write,
                writeScope,
                limit,
                List.of(List.of(enclosingWithStatement(write).orElse(write))),
                false));
    }

    private Optional<Tokens> enclosingWithStatement(Tokens write) {
        return withStatement.filter(statement -> write.start() >= statement.start() && write.start() < statement.end());
    }

    /** Adds a write whose statement cannot be parsed. */
    void unreadable(int verb, int end, TargetNameParser.Found table, SyntaxFault why) {
        add(new Write.Unreadable(code.part(verb, end), writeScope, target(table, Optional.empty()), why));
    }

    Target target(TargetNameParser.Found table, Optional<String> alias) {
        // In the body of a routine, "this" is a parameter, and not JPQL's implicit alias.
        boolean isParameter = level > 0
                && alias.equals(Optional.of("this"))
                && Keywords.tableAlias(code, table.end(), code.size()).isEmpty();
        return new Target(table.name(), isParameter ? Optional.empty() : alias, code.part(table.start(), table.end()));
    }

    /**
     * Returns the joined tables, followed by the common table expressions (CTEs) in scope, which the write's subqueries
     * may read. A CTE with the target's name or alias is left out, because in the write that name means the target.
     */
    List<TableReference> withCtes(List<TableReference> joined, Target target) {
        List<TableReference> all = new ArrayList<>(joined);
        Optional<String> targetName = target.alias()
                .or(() -> target.name() instanceof Target.Name.Known known
                        ? Optional.of(known.table().name())
                        : Optional.empty());
        new TreeMap<>(ctes).forEach((name, cte) -> {
            Optional<String> alias = Optional.of(name);
            if (!targetName.equals(alias)
                    && joined.stream().noneMatch(other -> other.alias().equals(alias))) {
                all.add(new TableReference(
                        Optional.empty(),
                        alias,
                        Optional.of(cte.query()),
                        new DerivedColumns(this, ctes, 0).of(cte.query(), cte.columns())));
            }
        });
        return all;
    }

    JoinedTables from(int at, int to) {
        return from(FromClause.of(code.part(at, to)));
    }

    JoinedTables from(FromClause clause) {
        return new FromResolver(this, ctes, 0).resolve(clause);
    }

    /** Makes the queries of a WITH clause visible to the rest of the statement. */
    void declare(List<CommonTable> tables) {
        tables.forEach(table -> ctes.put(table.name(), table));
    }

    /** Returns the index after the last token of the statement whose first keyword is at {@code verb}. */
    int endOf(int verb) {
        return ends.of(verb);
    }

    /** Whether the range contains text that is only known at run time, outside brackets. */
    boolean hasHole(int from, int to) {
        return hasHoles && code.indexOf(from, to, TokenKind.HOLE) >= 0;
    }

    /** Records that parsing stopped at a limit, so that some tables of the current statement may have been missed. */
    void exceeds(Limit limit) {
        exceeded = Optional.of(limit);
    }

    /** Returns the limit that {@link #exceeds} last recorded, if any, and clears it. */
    Optional<Limit> takeExceeded() {
        Optional<Limit> limit = exceeded;
        exceeded = Optional.empty();
        return limit;
    }

    private static int lastUnclosed(TokenCursor code) {
        int i = code.size() - 1;
        while (i >= 0 && !(code.is(i, "(") && code.closing(i) < 0)) {
            i--;
        }
        return i;
    }

    /**
     * If the statement contains an unterminated string, quoted name, comment or parenthesis, adds it as an unparsable
     * write and returns true. The clauses of such a statement cannot be found reliably.
     */
    boolean reportIfUnterminated(int verb, int end, TargetNameParser.Found table) {
        if (end == code.size() && end > verb && code.isKind(end - 1, TokenKind.UNTERMINATED)) {
            unreadable(verb, end, table, SyntaxFault.UNTERMINATED_TEXT);
            return true;
        }
        if (verb > lastUnclosed) {
            return false;
        }
        int open = code.findFirst(verb, end, i -> code.is(i, "(") && code.closing(i) < 0);
        if (open >= end || hasHole(open, end)) {
            // Either every parenthesis is closed, or a hole (text computed at run time) may supply the missing one.
            return false;
        }
        unreadable(verb, end, table, SyntaxFault.UNCLOSED_PARENTHESIS);
        return true;
    }
}
