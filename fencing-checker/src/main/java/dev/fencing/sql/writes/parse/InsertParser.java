package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses all forms of INSERT, REPLACE and UPSERT. */
record InsertParser(ParseContext context, TokenCursor code, int verb, int end) {

    /** Adds the writes of the statement from {@code verb} to {@code end}. Returns false if it is not a valid insert. */
    boolean parse() {
        if (StatementStarts.isMultiTableInsert(code, verb)) {
            return MultiTableInsertParser.parse(context, verb, end);
        }
        if (new BulkWriteParser(context, code, verb, end).insertBulk()) {
            return true;
        }
        boolean replaces = !code.is(verb, "INSERT");
        boolean ignores = false;
        int at = verb + 1;
        while (at < end) {
            if (code.is(at, "OR") && code.isName(at + 1)) {
                replaces |= code.is(at + 1, "REPLACE");
                ignores |= code.is(at + 1, "IGNORE");
                at += 2;
            } else if (code.isAny(at, "LOW_PRIORITY", "DELAYED", "HIGH_PRIORITY", "IGNORE", "OVERWRITE")) {
                ignores |= code.is(at, "IGNORE");
                at++;
            } else if (Keywords.afterTop(code, at) > at) {
                at = Keywords.afterTop(code, at);
            } else {
                break;
            }
        }
        boolean into = code.is(at, "INTO");
        at += into ? 1 : 0;
        at += code.is(at, "TABLE") && code.isName(at + 1) ? 1 : 0;
        if (code.isAny(at, "VALUES", "DEFAULT", "SET", "SELECT") && !into) {
            return false;
        }
        return parseFromTable(at, into, replaces, ignores);
    }

    private boolean parseFromTable(int at, boolean into, boolean replaces, boolean ignores) {
        boolean collection = TableSource.isCollection(code, at);
        if (collection && code.isAny(code.next(at + 1), "VALUES", "SELECT")) {
            return parseInlineView(at + 1, replaces, ignores);
        }
        Optional<TargetNameParser.Found> named = TargetNameParser.at(code, at);
        if (named.isEmpty()) {
            return code.closing(at) > 0 && into && parseInlineView(at, replaces, ignores);
        }
        TargetNameParser.Found table = named.get();
        if (context.reportIfUnterminated(verb, end, table)) {
            return true;
        }
        int i = table.end();
        Optional<String> alias = Keywords.tableAlias(code, i, end);
        if (alias.isPresent()) {
            i += code.is(i, "AS") ? 2 : 1;
        }
        i = afterHints(i);
        Optional<List<String>> columns = Optional.empty();
        if (code.is(i, "(") && code.closing(i) > 0 && !Query.isEnclosedAt(code, i)) {
            columns = Optional.of(code.columnNames(i));
            i = code.closing(i) + 1;
        }
        i = afterHints(i);
        if (code.is(i, "OVERRIDING")) {
            i += 3;
        }
        int output = i;
        if (code.is(i, "OUTPUT")) {
            i = code.find(i, end, "VALUES", "SELECT", "DEFAULT", "EXEC", "EXECUTE", "WITH");
        }
        if (!beginsSource(i, columns.isPresent(), into)) {
            return false;
        }
        Target target = context.target(table, alias);
        Tokens whole = code.part(verb, end);
        if (replaces) {
            String kind = code.is(verb, "INSERT") ? "INSERT OR REPLACE" : code.upperCase(verb);
            context.add(new Write.NeverFenced(whole, context.writeScope(), target, kind));
            return true;
        }
        int sourceEnd = code.find(i, end, "ON", "RETURNING", "RETURN", "LOG", "OPTION");
        if (sourceEnd < end && code.is(sourceEnd, "ON") && !code.isAny(sourceEnd + 1, "CONFLICT", "DUPLICATE")) {
            sourceEnd = endOfSource(sourceEnd);
        }
        Optional<List<String>> inserted = columns;
        Write.Source source;
        if (code.is(i, "SET")) {
            List<Assignment> assignments = AssignmentParser.parse(code, i + 1, endOfAssignments(i + 1, sourceEnd));
            inserted = Optional.of(assignments.stream().map(Assignment::column).toList());
            source = new Write.Source.Values(
                    List.of(assignments.stream().map(Assignment::value).toList()));
        } else {
            source = InsertSourceParser.parse(context, new Range(i, sourceEnd));
        }
        List<Write.OnExisting> clauses = UpsertClauseParser.parse(context, new Range(i, end), sourceEnd, ignores);
        for (Write.OnExisting clause : clauses) {
            context.add(new Write.Insert(whole, context.writeScope(), target, inserted, source, clause));
        }
        OutputIntoParser.parse(context, verb, output, i);
        return true;
    }

    /**
     * Returns where the assignments of MySQL's {@code INSERT … SET a = 1 [AS new]} end: at the AS, or else at
     * {@code to}.
     */
    private int endOfAssignments(int from, int to) {
        return code.find(from, to, "AS");
    }

    /**
     * Returns the index of the first clause after the inserted query, such as ON CONFLICT or RETURNING. The ON of a
     * join in that query is skipped.
     */
    private int endOfSource(int from) {
        return code.findFirst(
                from,
                end,
                i -> (code.is(i, "ON") && code.isAny(i + 1, "CONFLICT", "DUPLICATE"))
                        || code.isAny(i, "RETURNING", "LOG", "OPTION"));
    }

    private int afterHints(int from) {
        int i = from;
        while (i < end) {
            if (code.isAny(i, "WITH", "PARTITION", "SUBPARTITION") && code.is(i + 1, "(") && code.closing(i + 1) > 0) {
                i = code.closing(i + 1) + 1;
            } else if (code.is(i, "DIRECT") || code.is(i, "SORTED")) {
                i++;
            } else {
                break;
            }
        }
        return i;
    }

    private boolean beginsSource(int i, boolean hasColumns, boolean into) {
        if (i >= end) {
            // The text may be a fragment such as INSERT INTO t (a, b), whose rows are added elsewhere. Without INTO and
            // a column list, it is taken for an English sentence.
            return hasColumns && into;
        }
        if (code.isAny(i, "VALUES", "VALUE", "SELECT", "WITH", "TABLE", "EXEC", "EXECUTE", "(", "RECORD")) {
            return true;
        }
        if (code.is(i, "DEFAULT")) {
            return code.is(i + 1, "VALUES");
        }
        if (code.is(i, "SET")) {
            return code.find(i, end, "=", ":=") < end || code.indexOf(i, end, TokenKind.HOLE) >= 0;
        }
        return code.isKind(i, TokenKind.HOLE) || (code.isKind(i, TokenKind.PARAMETER) && code.firstCharacter(i) == '$');
    }

    /** Parses Oracle's insert through an inline view: {@code INSERT INTO (SELECT … FROM t) VALUES …}. */
    private boolean parseInlineView(int open, boolean replaces, boolean ignores) {
        JoinedTables view = context.from(open, end);
        if (view.items().isEmpty() || view.items().get(0).subquery().isEmpty()) {
            return false;
        }
        List<WriteTarget> written = new ArrayList<>();
        Tokens query = view.items().get(0).subquery().get();
        QueryTargets.resolve(
                context, view.items().get(0), query, Optional.empty(), Set.of(), List.of(), List.of(), written);
        int source = code.next(open);
        for (WriteTarget table : written) {
            Optional<List<String>> columns = Optional.of(Query.of(query).first().items().stream()
                    .map(item -> item.alias().isPresent() ? "" : item.name().orElse(""))
                    .toList());
            context.add(new Write.Insert(
                    code.part(verb, end),
                    context.writeScope(),
                    table.target(),
                    columns,
                    InsertSourceParser.parse(context, new Range(source, end)),
                    ignores ? new Write.OnExisting.Keeps() : new Write.OnExisting.Fails()));
        }
        return !written.isEmpty() && !replaces;
    }
}
