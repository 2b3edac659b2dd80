package dev.fencing.write.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.lex.Lexer;
import dev.fencing.sql.script.Batch;
import dev.fencing.sql.syntax.FromClause;
import dev.fencing.sql.syntax.TokenCursor;
import dev.fencing.sql.syntax.WithClause.CommonTable;
import dev.fencing.write.NestedSql;
import dev.fencing.write.ParsedStatement;
import dev.fencing.write.TableReference;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import dev.fencing.write.WriteScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of one pass over a statement, routine body or dynamic SQL string: the current scope and the writes found so
 * far.
 */
final class ParseContext {

    private final TokenCursor code;
    private final List<Write> writes;
    private final int level;
    private final Batch batch;
    private final Map<String, CommonTable> ctes = new HashMap<>();
    private WriteScope writeScope;
    private boolean procedural;

    private final List<NestedSql> executed;
    private final Map<Tokens, Tokens> withClauses;
    private Optional<Tokens> with = Optional.empty();
    private final StatementEnds ends;
    private final boolean holes;
    private final int lastUnclosed;
    private Optional<Limit> exceeded = Optional.empty();

    /** Starts a pass over a top-level statement. */
    ParseContext(TokenCursor code, WriteScope writeScope, Batch batch) {
        this.code = code;
        this.ends = new StatementEnds(code);
        this.holes = code.tokens().has(TokenKind.HOLE);
        this.lastUnclosed = lastUnclosed(code);
        this.writeScope = writeScope;
        this.level = 0;
        this.batch = batch;
        this.writes = new ArrayList<>();
        this.executed = new ArrayList<>();
        this.withClauses = new HashMap<>();
    }

    private ParseContext(ParseContext outer, TokenCursor code, int level, Batch batch, List<NestedSql> executed) {
        this.code = code;
        this.ends = new StatementEnds(code);
        this.holes = code.tokens().has(TokenKind.HOLE);
        this.lastUnclosed = lastUnclosed(code);
        this.writeScope = outer.writeScope;
        this.level = level;
        this.batch = batch;
        this.writes = outer.writes;
        this.executed = executed;
        this.withClauses = outer.withClauses;
    }

    /** Returns another pass at the same level that adds to the same result. */
    ParseContext over(TokenCursor other, WriteScope scope) {
        ParseContext pass = new ParseContext(this, other, level, batch, executed);
        pass.setScope(scope);
        return pass;
    }

    /**
     * Returns a pass over the content of a string. This is the only way into nested SQL: past a limit it reports the
     * content as unread and returns nothing.
     */
    Optional<ParseContext> nested(SqlText content, WriteScope inside, Batch shared) {
        Optional<Limit> limit = level >= Limit.NESTED_SQL.value()
                ? Optional.of(Limit.NESTED_SQL)
                : Lexer.exceeded(content, 0, content.length(), dialect());
        if (limit.isPresent()) {
            add(new Write.Unread(Tokens.opaque(content, 0, content.length()), inside, limit.get()));
            return Optional.empty();
        }
        ParseContext inner = new ParseContext(
                this,
                TokenCursor.of(Lexer.tokens(content, dialect()), dialect()),
                level + 1,
                shared,
                new ArrayList<>());
        inner.setScope(inside);
        return Optional.of(inner);
    }

    /**
     * Records SQL that this statement runs from a string, such as the body of a {@code DO} block, which {@code inner}
     * has parsed. Any DDL in that SQL is later applied to the schema.
     */
    void executes(Token origin, ParseContext inner) {
        executed.add(new NestedSql(origin, inner.code.tokens(), inner.executed));
    }

    /** Records a statement that begins with a WITH clause, unless it is part of the last such statement. */
    void with(Tokens statement) {
        if (with.isEmpty() || with.get().end() <= statement.start()) {
            with = Optional.of(statement);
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

    /** Changes the scope without entering procedural code. */
    void setScope(WriteScope other) {
        writeScope = other;
    }

    /** Returns the common table expressions in scope, by name. */
    Map<String, CommonTable> ctes() {
        return ctes;
    }

    void add(Write write) {
        writes.add(write);
        enclosing(write.at()).ifPresent(statement -> withClauses.put(write.at(), statement));
    }

    /** Reports a write whose tables are not all known; its WITH clause may name them. */
    void unread(Tokens write, Limit limit) {
        add(new Write.Unread(
                write, writeScope, limit, List.of(List.of(enclosing(write).orElse(write))), false));
    }

    private Optional<Tokens> enclosing(Tokens write) {
        return with.filter(statement -> write.start() >= statement.start() && write.start() < statement.end());
    }

    /** Adds a write whose statement cannot be parsed. */
    void unreadable(int verb, int end, TableNames.Found table, String why) {
        add(new Write.Unreadable(code.part(verb, end), writeScope, target(table, Optional.empty()), why));
    }

    Target target(TableNames.Found table, Optional<String> alias) {
        return new Target(table.name(), alias, code.part(table.start(), table.end()));
    }

    /**
     * Returns the joined tables plus the CTEs that subqueries may read. A CTE with the target's name is left out,
     * because that name refers to the target.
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
        return new TableResolver(this, ctes, 0).resolve(clause);
    }

    /** Makes the queries of a WITH clause visible to the rest of the statement. */
    void declare(List<CommonTable> tables) {
        tables.forEach(table -> ctes.put(table.name(), table));
    }

    /** Returns the end of the statement whose verb is at {@code verb}. */
    int endOf(int verb) {
        return ends.of(verb);
    }

    /** Whether the range contains text that is only known at run time, outside brackets. */
    boolean hasHole(int from, int to) {
        return holes && code.indexOf(from, to, TokenKind.HOLE) >= 0;
    }

    /** Records that a limit may hide some tables of the current statement. */
    void exceeds(Limit limit) {
        exceeded = Optional.of(limit);
    }

    /** Returns the limit exceeded since the last call, if any. */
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
     * Whether the statement contains an unterminated string, name, comment or parenthesis. Its clauses cannot be found
     * then, so it is added as unparsable.
     */
    boolean isUnterminated(int verb, int end, TableNames.Found table) {
        if (end == code.size() && end > verb && code.isKind(end - 1, TokenKind.UNTERMINATED)) {
            unreadable(verb, end, table, "it has an unterminated string, quoted name or comment");
            return true;
        }
        if (verb > lastUnclosed) {
            return false;
        }
        int open = verb;
        while (open < end && (!code.is(open, "(") || code.closing(open) > 0)) {
            open = code.next(open);
        }
        if (open >= end || hasHole(open, end)) {
            // A hole may contain the closing parenthesis.
            return false;
        }
        unreadable(verb, end, table, "it has an unclosed parenthesis");
        return true;
    }
}
