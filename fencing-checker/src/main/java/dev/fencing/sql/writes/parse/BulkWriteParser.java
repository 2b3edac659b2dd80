package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;

/** Parses the writes that cannot have a condition, such as TRUNCATE, COPY, LOAD DATA, BULK INSERT and SELECT … INTO. */
record BulkWriteParser(ParseContext context, TokenCursor code, int verb, int end) {

    /**
     * Adds a write for each table of {@code TRUNCATE [TABLE] a, b}. Returns false if the statement has another form.
     */
    boolean truncate() {
        int at = code.is(verb + 1, "TABLE") ? verb + 2 : verb + 1;
        boolean found = false;
        while (at < end) {
            at += code.is(at, "ONLY") ? 1 : 0;
            Optional<TargetNameParser.Found> table = TargetNameParser.at(code, at);
            if (table.isEmpty()
                    || (code.closing(table.get().end()) > 0
                            && !code.is(table.get().end() - 1, "WITH"))) {
                return found;
            }
            int next = table.get().end();
            next += code.is(next, "*") ? 1 : 0;
            if (!found && !mayFollowTruncatedTable(next)) {
                return false;
            }
            addNeverFenced(table.get(), "TRUNCATE");
            found = true;
            if (!code.is(next, ",")) {
                return true;
            }
            at = next + 1;
        }
        return found;
    }

    private boolean mayFollowTruncatedTable(int at) {
        return at >= end
                || code.isAny(
                        at,
                        ",",
                        "RESTART",
                        "CONTINUE",
                        "CASCADE",
                        "RESTRICT",
                        "WITH",
                        "DROP",
                        "REUSE",
                        "PRESERVE",
                        "PURGE",
                        "IMMEDIATE",
                        "WAIT",
                        "NOWAIT")
                || code.isKind(at, TokenKind.HOLE);
    }

    /**
     * Parses PostgreSQL's {@code COPY t [(…)] FROM …}. {@code COPY … TO} writes no table, but the shell command of its
     * {@code PROGRAM} option may start a database client that does.
     */
    boolean copy() {
        int program = code.find(verb, end, "PROGRAM");
        if (program + 1 < end && code.isKind(program + 1, TokenKind.STRING)) {
            ShellCommandParser.parse(context, code.part(program + 1, program + 2));
        }
        int at = code.is(verb + 1, "BINARY") ? verb + 2 : verb + 1;
        Optional<TargetNameParser.Found> table = TargetNameParser.at(code, at);
        if (table.isEmpty()) {
            return false;
        }
        int next = table.get().end();
        if (code.is(next, "(") && code.closing(next) > 0) {
            next = code.closing(next) + 1;
        }
        if (!code.is(next, "FROM")) {
            return false;
        }
        addNeverFenced(table.get(), code.is(verb - 1, "\\") ? "\\copy … FROM" : "COPY … FROM");
        return true;
    }

    /** Parses MySQL's {@code LOAD DATA … INTO TABLE t} and {@code LOAD XML}. */
    boolean load() {
        int into = code.isAny(verb + 1, "DATA", "XML") ? code.indexOf(verb, end, "INTO") : -1;
        if (into < 0) {
            return false;
        }
        Optional<TargetNameParser.Found> table =
                TargetNameParser.at(code, code.is(into + 1, "TABLE") ? into + 2 : into + 1);
        table.ifPresent(t -> addNeverFenced(t, code.is(verb + 1, "XML") ? "LOAD XML" : "LOAD DATA"));
        return table.isPresent();
    }

    /** Parses SQL Server's {@code BULK INSERT t FROM …}. */
    boolean bulkInsert() {
        Optional<TargetNameParser.Found> table =
                code.is(verb + 1, "INSERT") ? TargetNameParser.at(code, verb + 2) : Optional.empty();
        table.ifPresent(t -> addNeverFenced(t, "BULK INSERT"));
        return table.isPresent();
    }

    /** Parses {@code INSERT BULK t (sku varchar(40), …)}, which SQL Server clients send to start a bulk load. */
    boolean insertBulk() {
        Optional<TargetNameParser.Found> table =
                code.is(verb + 1, "BULK") ? TargetNameParser.at(code, verb + 2) : Optional.empty();
        boolean isBulkLoad = table.isPresent() && code.closing(table.get().end()) > 0;
        if (isBulkLoad) {
            addNeverFenced(table.get(), "INSERT BULK");
        }
        return isBulkLoad;
    }

    /**
     * Parses Oracle's {@code FLASHBACK TABLE a, b TO SCN 5}, which restores old rows. {@code TO BEFORE DROP} only
     * undoes a DROP and is not a write.
     */
    void flashback() {
        int to = code.indexOf(verb, end, "TO");
        if (!code.is(verb + 1, "TABLE") || to < 0 || code.is(to + 1, "BEFORE")) {
            return;
        }
        code.ranges(verb + 2, to)
                .forEach(name -> TargetNameParser.at(code, name.from())
                        .ifPresent(table -> addNeverFenced(table, "FLASHBACK TABLE")));
    }

    /** Parses SQL Server's {@code WRITETEXT t.column pointer value} and {@code UPDATETEXT}. */
    void writeText() {
        int at = code.is(verb + 1, "BULK") ? verb + 2 : verb + 1;
        TargetNameParser.at(code, at).ifPresent(column -> {
            if (column.name() instanceof Target.Name.Known known) {
                // The name t.column was parsed as schema.table, so its "schema" is the table.
                Optional<TableName> table = known.table().schema().map(TableName::of);
                String kind = code.upperCase(verb);
                table.ifPresent(name -> addNeverFenced(
                        new TargetNameParser.Found(
                                new Target.Name.Known(name), Optional.empty(), column.start(), column.end()),
                        kind));
            }
        });
    }

    /**
     * Parses the SQLite shell's {@code .import [options] file t}. The line is split as plain text, because the SQL
     * lexer would take an option that starts with two dashes for a comment.
     */
    void sqliteImport() {
        Tokens tokens = code.tokens();
        String line = tokens.text().text().substring(code.get(1).end(), tokens.end());
        String[] words = line.strip().split("\\s+", -1);
        Optional<TableName> table =
                words.length < 2 ? Optional.empty() : TableName.parse(words[words.length - 1].replace("'", "\""));
        table.ifPresent(name -> {
            Target target = new Target(new Target.Name.Known(name), Optional.empty(), tokens);
            context.add(new Write.NeverFenced(tokens, context.writeScope(), target, ".import"));
        });
    }

    /**
     * Adds a write for {@code SELECT … INTO t} if it creates the table {@code t}. Depending on the database and on
     * whether it is in a routine, INTO may assign a variable instead.
     */
    void selectInto() {
        if (!context.dialect().selectIntoCreatesTable(context.procedural())) {
            return;
        }
        // Stop at the next SELECT, because in a UNION only the first query may have an INTO.
        int into = code.find(verb + 1, end, "INTO", "SELECT");
        if (into == end
                || code.is(into, "SELECT")
                || code.is(into - 1, "INSERT")
                || code.isAny(into + 1, "TEMP", "TEMPORARY", "OUTFILE", "DUMPFILE", "STRICT")) {
            return;
        }
        int at = code.is(into + 1, "UNLOGGED") ? into + 2 : into + 1;
        at += code.is(at, "TABLE") ? 1 : 0;
        Optional<TargetNameParser.Found> table = TargetNameParser.at(code, at);
        boolean several = table.isPresent() && code.is(table.get().end(), ",");
        table.filter(t -> !several && !isTemporary(t))
                .ifPresent(t -> addCreatedTable(t, new Range(verb, end), "SELECT … INTO"));
    }

    /** Parses {@code CREATE TABLE t AS SELECT …}. {@code kindAt} is the index of the keyword TABLE. */
    void createTableAs(int kindAt) {
        boolean temporary = code.find(verb, kindAt, "TEMP", "TEMPORARY") < kindAt;
        int at = kindAt + 1;
        if (code.is(at, "IF")) {
            at += 3;
        }
        Optional<TargetNameParser.Found> table = TargetNameParser.at(code, at);
        if (temporary || table.isEmpty() || isTemporary(table.get())) {
            return;
        }
        int query = code.find(table.get().end(), end, "SELECT", "AS");
        boolean selects = code.is(query, "SELECT")
                || (code.is(query, "AS") && code.isAny(query + 1, "SELECT", "WITH", "VALUES", "TABLE", "EXECUTE", "("));
        if (selects) {
            Range source = new Range(code.is(query, "AS") ? query + 1 : query, end);
            addCreatedTable(table.get(), source, "CREATE TABLE … AS");
        }
    }

    private void addCreatedTable(TargetNameParser.Found table, Range source, String kind) {
        Tokens whole = code.part(verb, end);
        Target target = context.target(table, Optional.empty());
        Range query = code.withoutParentheses(source);
        Select select = Query.of(code.part(query)).first();
        Optional<List<String>> columns = select.columnNames();
        Optional<Write.Insert> copy = Optional.of(query)
                .filter(q -> code.is(q.from(), "SELECT"))
                .map(q -> new Write.Insert(
                        whole,
                        context.writeScope(),
                        target,
                        columns,
                        InsertSourceParser.parse(context, q),
                        new Write.OnExisting.Fails()));
        context.add(new Write.NeverFenced(whole, context.writeScope(), target, kind, copy));
    }

    private static boolean isTemporary(TargetNameParser.Found table) {
        return table.name() instanceof Target.Name.Known known
                && known.table().name().startsWith("#");
    }

    void addNeverFenced(TargetNameParser.Found table, String kind) {
        context.add(new Write.NeverFenced(
                code.part(verb, end), context.writeScope(), context.target(table, Optional.empty()), kind));
    }
}
