package dev.fencing.sql.schema;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses {@code CREATE} of tables, views, synonyms, routines, triggers and rules. */
final class CreateParser {

    private CreateParser() {}

    static void parse(
            Tokens at, String kind, boolean temporary, DdlCursor cursor, Dialect dialect, List<SchemaChange> into) {
        boolean onlyIfMissing = cursor.sees("IF");
        cursor.skipIfExists();
        boolean body = kind.equals("PACKAGE") && cursor.take("BODY");
        Optional<TableName> parsed = cursor.takeName();
        if (parsed.isEmpty()) {
            return;
        }
        TableName name = parsed.get();
        switch (kind) {
            case "TABLE" -> {
                // Ignore temporary tables, which are private to their session.
                if (!temporary) {
                    if (replaces(at)) {
                        into.add(new SchemaChange.DropTable(at, name));
                    }
                    into.add(ForeignTables.remoteTable(at)
                            .filter(remoteTable -> !remoteTable.name().equals(name.name()))
                            .<SchemaChange>map(remoteTable -> new SchemaChange.CreateSynonym(at, name, remoteTable))
                            .orElseGet(() -> table(at, name, onlyIfMissing, cursor)));
                }
            }
            case "VIEW" -> into.add(new SchemaChange.CreateView(at, name, ViewParser.parse(cursor, dialect)));
            case "SYNONYM" -> {
                if (cursor.take("FOR")) {
                    cursor.takeName().ifPresent(of -> into.add(new SchemaChange.CreateSynonym(at, name, of)));
                }
            }
            case "TRIGGER" -> into.add(new SchemaChange.Define(at, trigger(name, cursor)));
            case "RULE" -> into.add(new SchemaChange.Define(at, rule(name, cursor)));
            case "PACKAGE" ->
                into.add(new SchemaChange.Define(
                        at, plain(body ? StoredDefinition.Kind.PACKAGE_BODY : StoredDefinition.Kind.PACKAGE, name)));
            case "FUNCTION", "PROCEDURE", "PROC" -> into.add(new SchemaChange.Define(at, routine(name, cursor)));
            default -> {
                // The remaining kind is CREATE SCHEMA, which by itself affects no table. Any tables or views that it
                // contains are parsed as separate changes.
            }
        }
    }

    /**
     * Returns whether the statement is MariaDB's {@code CREATE OR REPLACE TABLE}, which first drops the existing table.
     */
    private static boolean replaces(Tokens at) {
        return at.is(1, "OR") && at.is(2, "REPLACE");
    }

    private static SchemaChange table(Tokens at, TableName name, boolean onlyIfMissing, DdlCursor cursor) {
        List<TableName> copied = new ArrayList<>();
        List<TableName> parents = new ArrayList<>();
        List<Column> columns = new ArrayList<>();
        List<ForeignKey> foreignKeys = new ArrayList<>();
        boolean known = true;
        if (cursor.take("PARTITION", "OF")) {
            cursor.takeName().ifPresent(parent -> {
                parents.add(parent);
                copied.add(parent);
            });
        } else if (cursor.take("LIKE")) {
            cursor.takeName().ifPresent(copied::add);
        }
        Optional<Tokens> inside = cursor.takeParentheses();
        if (inside.isPresent() && !Query.startsAt(TokenCursor.of(inside.get()), 0)) {
            ColumnParser.Elements elements = ColumnParser.elements(name, inside.get());
            columns.addAll(elements.columns());
            foreignKeys.addAll(elements.foreignKeys());
            copied.addAll(elements.copied());
        } else if (inside.isPresent()) {
            known = false;
        }
        while (!cursor.atEnd()) {
            if (cursor.take("INHERITS")) {
                List<TableName> inherited =
                        cursor.takeParentheses().map(CreateParser::names).orElse(List.of());
                parents.addAll(inherited);
                copied.addAll(inherited);
            } else if (cursor.sees("SELECT") || cursor.sees("WITH", "RECURSIVE") || isQuery(cursor)) {
                // In CREATE TABLE ... AS SELECT, the columns come from the query. They are known only for SELECT * from
                // a single table.
                Optional<TableName> source = ViewParser.allColumnsOf(cursor.rest());
                source.ifPresent(copied::add);
                known &= source.isPresent();
                break;
            } else if (cursor.takeParentheses().isEmpty()) {
                cursor.skip();
            }
        }
        boolean any = !columns.isEmpty() || !copied.isEmpty();
        return new SchemaChange.CreateTable(
                at, name, columns, copied, known && any, onlyIfMissing, parents, foreignKeys);
    }

    /** Parses {@code SELECT … INTO t FROM …} in dialects where it creates a table. */
    static void selectInto(TokenCursor code, List<SchemaChange> into) {
        if (!code.is(code.find(0, code.size(), "INTO", "FROM"), "INTO")) {
            return;
        }
        DdlCursor target = new DdlCursor(Select.at(code, 0).into());
        if (target.takeOneOf("TEMP", "TEMPORARY")) {
            return;
        }
        target.take("UNLOGGED");
        target.take("TABLE");
        target.takeName().ifPresent(name -> {
            List<TableName> copied =
                    ViewParser.allColumnsOf(code.tokens()).stream().toList();
            into.add(new SchemaChange.CreateTable(
                    code.tokens(), name, List.of(), copied, !copied.isEmpty(), false, List.of(), List.of()));
        });
    }

    private static boolean isQuery(DdlCursor cursor) {
        return cursor.take("AS") && cursor.seesOneOf("SELECT", "WITH", "(", "TABLE", "VALUES", "EXECUTE");
    }

    private static List<TableName> names(Tokens inside) {
        List<TableName> names = new ArrayList<>();
        for (Tokens part : DdlCursor.splitAtCommas(inside)) {
            new DdlCursor(part).takeName().ifPresent(names::add);
        }
        return names;
    }

    private static StoredDefinition plain(StoredDefinition.Kind kind, TableName name) {
        return new StoredDefinition(kind, name, List.of(), Optional.empty(), Optional.empty());
    }

    static StoredDefinition routine(TableName name, DdlCursor cursor) {
        Optional<List<String>> parameters = cursor.takeParentheses().map(DropParser::parameters);
        // A LANGUAGE clause indicates a database such as PostgreSQL, where routines with the same name but different
        // parameter types coexist. In other databases, a new routine replaces the one with the same name.
        while (!cursor.atEnd() && !cursor.sees("LANGUAGE")) {
            cursor.skip();
        }
        boolean overloads = !cursor.atEnd();
        return new StoredDefinition(
                StoredDefinition.Kind.ROUTINE,
                name,
                overloads ? parameters.orElse(List.of()) : List.of(),
                Optional.empty(),
                Optional.empty());
    }

    static StoredDefinition trigger(TableName name, DdlCursor cursor) {
        Optional<TableName> on = Optional.empty();
        Optional<TableName> calls = Optional.empty();
        while (!cursor.atEnd()) {
            if (on.isEmpty() && cursor.take("ON")) {
                on = cursor.takeName();
            } else if (cursor.take("EXECUTE", "FUNCTION") || cursor.take("EXECUTE", "PROCEDURE")) {
                calls = cursor.takeName();
                break;
            } else {
                cursor.skip();
            }
        }
        return new StoredDefinition(StoredDefinition.Kind.TRIGGER, name, List.of(), on, calls);
    }

    private static StoredDefinition rule(TableName name, DdlCursor cursor) {
        while (!cursor.atEnd() && !cursor.take("TO")) {
            cursor.skip();
        }
        return new StoredDefinition(StoredDefinition.Kind.RULE, name, List.of(), cursor.takeName(), Optional.empty());
    }
}
