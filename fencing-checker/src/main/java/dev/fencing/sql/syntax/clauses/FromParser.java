package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Limit;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.clauses.TableSource.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the tables, subqueries and functions of one FROM clause, or of one join in parentheses. */
final class FromParser {

    private final TokenCursor code;
    private final int depth;
    private final List<TableSource> sources = new ArrayList<>();
    private int at;

    FromParser(TokenCursor code, int depth) {
        this.code = code;
        this.depth = depth;
    }

    List<TableSource> parse() {
        Join.Type type = Join.Type.NONE;
        while (at < code.size()) {
            boolean parsed = source(type);
            if (!parsed || (at < code.size() && separator(at).isEmpty())) {
                skipUnknown();
            }
            type = separator(at).orElse(Join.Type.NONE);
            skipSeparator();
        }
        return sources;
    }

    private void skipUnknown() {
        int start = at;
        at = code.findFirst(start, code.size(), i -> separator(i).isPresent());
        Tokens unknown = code.part(start, at);
        Join none = new Join(Join.Type.NONE, Optional.empty(), List.of());
        sources.add(new TableSource(
                Kind.OPAQUE, unknown, Optional.empty(), unknown, Optional.empty(), List.of(), none, List.of()));
    }

    /** Returns the join type if a comma or a join keyword is at {@code i}; otherwise empty. */
    private Optional<Join.Type> separator(int i) {
        if (code.is(i, ",")) {
            return Optional.of(Join.Type.NONE);
        }
        if (!code.mayBeKeyword(i)) {
            return Optional.empty();
        }
        int word = code.is(i, "NATURAL") ? i + 1 : i;
        if (code.isAny(word, "JOIN", "INNER", "CROSS", "STRAIGHT_JOIN")) {
            return Optional.of(Join.Type.INNER);
        }
        if (code.is(word + 1, "(")) {
            // LEFT( and RIGHT( are string functions, not joins.
            return Optional.empty();
        }
        if (code.is(word, "LEFT") || (code.is(word, "OUTER") && code.is(word + 1, "APPLY"))) {
            return Optional.of(Join.Type.LEFT);
        }
        if (code.is(word, "RIGHT")) {
            return Optional.of(Join.Type.RIGHT);
        }
        return code.is(word, "FULL") ? Optional.of(Join.Type.FULL) : Optional.empty();
    }

    private void skipSeparator() {
        while (code.isAny(
                at, "NATURAL", "INNER", "CROSS", "LEFT", "RIGHT", "FULL", "OUTER", "LOOP", "HASH", "MERGE", "REMOTE")) {
            at++;
        }
        at += code.isAny(at, ",", "JOIN", "APPLY", "STRAIGHT_JOIN") ? 1 : 0;
        // JPQL's JOIN FETCH j.customer.
        at += code.is(at, "FETCH") && code.is(at + 2, ".") ? 1 : 0;
    }

    /**
     * Parses the table, subquery or function at the current position and adds it to {@code sources}. Returns false if
     * none begins there.
     */
    private boolean source(Join.Type type) {
        while (code.isAny(at, "LATERAL", "ONLY") && at + 1 < code.size()) {
            at++;
        }
        at += TableSource.isCollection(code, at) ? 1 : 0;
        int start = at;
        Optional<ObjectName> name = ObjectName.at(code, start);
        int open = name.map(known -> start + known.tokens().size()).orElse(start);
        Optional<Kind> kind = kind(name.isPresent(), open);
        if (kind.isEmpty()) {
            return false;
        }
        boolean hasBody = kind.get() != Kind.TABLE && kind.get() != Kind.VARIABLE;
        Tokens body = hasBody ? code.part(open + 1, code.closing(open)) : code.part(open, open);
        at = kind.get() == Kind.TABLE ? open : code.next(open);
        List<String> columns = List.of();
        if (kind.get() == Kind.FUNCTION) {
            // In SQL Server, more may follow a function before its alias: OPENDATASOURCE(…).db.schema.table, or
            // OPENJSON(…) WITH (columns).
            while (code.is(at, ".")) {
                at += code.isName(at + 1) ? 2 : 1;
            }
            columns = code.is(at, "WITH") ? code.columnNames(at + 1) : columns;
        }
        skipHints();
        Optional<String> alias = Keywords.tableAlias(code, at, code.size());
        if (alias.isPresent()) {
            at += code.is(at, "AS") ? 2 : 1;
            if (code.closing(at) > 0) {
                columns = code.columnNames(at);
                at = code.next(at);
            }
        } else if (kind.get() == Kind.TABLE && start == 0) {
            alias = ImplicitAlias.of(code.part(start, at));
        }
        skipHints();
        List<TableSource> members = kind.get() == Kind.JOIN && depth < Limit.JOIN_DEPTH.value()
                ? new FromParser(TokenCursor.of(body), depth + 1).parse()
                : List.of();
        Tokens tokens = code.part(start, at);
        sources.add(new TableSource(kind.get(), tokens, name, body, alias, columns, join(type), members));
        return true;
    }

    /**
     * Returns the kind of a FROM item, given whether it starts with a name and the index {@code open} of the token
     * after that name. For example, a name followed by a parenthesis is a function call.
     */
    private Optional<Kind> kind(boolean named, int open) {
        boolean parenthesis = code.is(open, "(") && code.closing(open) > 0;
        if (named) {
            return Optional.of(parenthesis && !code.is(open - 1, "WITH") ? Kind.FUNCTION : Kind.TABLE);
        }
        if (parenthesis) {
            boolean query = Query.isEnclosedAt(code, open) || code.isAny(open + 1, Verbs.DML);
            return Optional.of(query ? Kind.SUBQUERY : Kind.JOIN);
        }
        return code.isKind(open, TokenKind.PARAMETER) ? Optional.of(Kind.VARIABLE) : Optional.empty();
    }

    private Join join(Join.Type type) {
        if (type != Join.Type.NONE && code.is(at, "ON")) {
            int start = at + 1;
            at = endOfExpression(start);
            return new Join(type, Optional.of(code.part(start, at)), List.of());
        }
        List<String> using = List.of();
        if (type != Join.Type.NONE && code.is(at, "USING") && code.closing(at + 1) > 0) {
            using = code.columnNames(at + 1);
            at = code.next(at + 1);
        }
        return new Join(type, Optional.empty(), using);
    }

    /**
     * Skips the modifiers that may follow a table, such as {@code WITH (NOLOCK)}, {@code USE INDEX (…)},
     * {@code PARTITION (…)}, {@code TABLESAMPLE} and {@code FOR SYSTEM_TIME}.
     */
    private void skipHints() {
        int next = afterHint(at);
        while (next > at) {
            at = Math.min(next, code.size());
            next = afterHint(at);
        }
    }

    private int afterHint(int i) {
        if (code.is(i, "*")) {
            return i + 1;
        }
        if (!code.isKind(i, TokenKind.WORD)) {
            return i;
        }
        if ((code.is(i, "WITH") && code.is(i + 1, "ORDINALITY")) || (code.is(i, "NOT") && code.is(i + 1, "INDEXED"))) {
            return i + 2;
        }
        if (code.isAny(i, "WITH", "PARTITION", "SUBPARTITION") && code.closing(i + 1) > 0) {
            return code.next(i + 1);
        }
        if (code.is(i, "TABLESAMPLE")
                || (code.isAny(i, "USE", "FORCE", "IGNORE") && code.isAny(i + 1, "INDEX", "KEY"))) {
            // Search six tokens for the parenthesis, which covers the longest form: USE INDEX FOR ORDER BY (…).
            int open = code.find(i, i + 6, "(");
            return open < i + 6 && code.closing(open) > 0 ? code.next(open) : i + (code.is(i, "TABLESAMPLE") ? 1 : 2);
        }
        if (code.is(i, "INDEXED") && code.is(i + 1, "BY")) {
            return i + 3;
        }
        return code.is(i, "FOR") && code.isAny(i + 1, "SYSTEM_TIME", "PORTION") ? endOfExpression(i + 2) : i;
    }

    /**
     * Returns the end of an ON condition or of the period after {@code FOR SYSTEM_TIME}: the next comma, join or
     * clause.
     */
    private int endOfExpression(int from) {
        int i = from;
        while (i < code.size()
                && separator(i).isEmpty()
                && !Keywords.startsClause(code, i)
                && !(code.isAny(i, "ON", "SET", "WHEN") && code.mayBeKeyword(i))) {
            i = code.next(i);
        }
        return i;
    }
}
