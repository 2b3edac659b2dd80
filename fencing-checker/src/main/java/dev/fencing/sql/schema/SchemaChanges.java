package dev.fencing.sql.schema;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.writes.NestedSql;
import dev.fencing.sql.writes.ParsedStatement;
import dev.fencing.sql.writes.parse.WriteFinder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * Finds the changes that a statement makes to the schema.
 *
 * <p>DDL is recognised wherever executing the statement may run it: at the start of the statement, under a condition
 * ({@code IF OBJECT_ID(…) IS NOT NULL DROP TABLE …}), in a batch without semicolons, in an anonymous block or in
 * dynamic SQL. The body of a routine or trigger is ignored, because defining it does not run it.
 */
public final class SchemaChanges {

    private static final Set<String> OBJECTS = Set.of(
            "TABLE",
            "VIEW",
            "SYNONYM",
            "TRIGGER",
            "FUNCTION",
            "PROCEDURE",
            "PROC",
            "PACKAGE",
            "RULE",
            "ROUTINE",
            "SCHEMA");

    /** Keywords that may appear between CREATE and the object type. */
    private static final Set<String> MODIFIERS = Set.of(
            "OR",
            "REPLACE",
            "ALTER",
            "TEMP",
            "TEMPORARY",
            "GLOBAL",
            "LOCAL",
            "UNLOGGED",
            "FORCE",
            "NOFORCE",
            "NO",
            "EDITIONABLE",
            "NONEDITIONABLE",
            "RECURSIVE",
            "MATERIALIZED",
            "FOREIGN",
            "EXTERNAL",
            "VIRTUAL",
            "MEMORY",
            "CACHED",
            "PRIVATE",
            "PUBLIC",
            "CONSTRAINT",
            "AGGREGATE",
            "ALGORITHM",
            "DEFINER",
            "SQL",
            "SECURITY",
            "IGNORE",
            "ONLINE",
            "OFFLINE",
            "COLUMN",
            "ROW",
            "PERSISTENT",
            "NOT",
            "LOGGED",
            "UNDEFINED",
            "MERGE",
            "TEMPTABLE",
            "INVOKER",
            "CURRENT_USER");

    /** After these tokens, CREATE, ALTER or DROP is a privilege, a trigger event or part of SHOW, not a statement. */
    private static final Set<String> BEFORE_NON_STATEMENT =
            Set.of("GRANT", "REVOKE", "DENY", "AFTER", "BEFORE", "FOR", "ON", "SHOW", ",");

    private static final int MAX_MODIFIERS = 16;

    private SchemaChanges() {}

    /** Returns the statement's changes in order, ignoring objects that cannot affect the rows of a table. */
    public static List<SchemaChange> in(ScriptStatement statement, Dialect dialect) {
        return in(WriteFinder.parse(statement, dialect), dialect);
    }

    /**
     * Returns the changes of a statement that {@link WriteFinder} has parsed. The SQL that it found inside strings,
     * such as dynamic SQL, is reused instead of being parsed again.
     */
    public static List<SchemaChange> in(ParsedStatement statement, Dialect dialect) {
        List<SchemaChange> changes = new ArrayList<>();
        parse(statement.tokens(), statement.nested(), dialect, changes);
        changes.replaceAll(change -> change instanceof SchemaChange.Define define
                ? new SchemaChange.Define(
                        define.at(),
                        define.definition(),
                        statement.writes().stream()
                                .filter(write -> write.writeScope().isTriggered())
                                .toList())
                : change);
        return List.copyOf(changes);
    }

    private static void parse(Tokens statement, List<NestedSql> nested, Dialect dialect, List<SchemaChange> into) {
        TokenCursor code = TokenCursor.of(statement, dialect);
        Tokens tokens = code.tokens();
        if (RenameParser.parse(tokens, into)) {
            return;
        }
        if (tokens.is(0, "SELECT") && dialect.selectIntoCreatesTable(false)) {
            CreateParser.selectInto(code, into);
        }
        Deque<NestedSql> pending = new ArrayDeque<>(nested);
        int at = 0;
        while (at < tokens.size()) {
            if (!mayStartChange(tokens.get(at))) {
                at++;
                continue;
            }
            parseNested(tokens, pending, tokens.get(at).start(), dialect, into);
            int object = objectAt(tokens, at);
            if (object < 0) {
                if (tokens.is(at, "EXEC") || tokens.is(at, "EXECUTE")) {
                    RenameParser.procedure(tokens.part(at, tokens.size()), into);
                }
                at++;
                continue;
            }
            boolean definesBody = !tokens.is(at, "DROP") && hasBody(tokens, object);
            int end = definesBody ? endOfDefinition(tokens, object) : endOf(code, object + 1);
            change(tokens.part(at, end), object - at, dialect, into);
            while (definesBody
                    && !pending.isEmpty()
                    && pending.element().origin().start() < tokens.get(end - 1).end()) {
                pending.remove();
            }
            at = end;
        }
        parseNested(tokens, pending, tokens.end(), dialect, into);
    }

    /**
     * A quick test that rejects most tokens by their first letter: a schema change starts with CREATE, ALTER, DROP or
     * EXEC.
     */
    private static boolean mayStartChange(Token token) {
        return token.kind() == TokenKind.WORD
                && "CADEcade".indexOf(token.value().charAt(0)) >= 0;
    }

    /**
     * Adds the schema changes of each pending piece of nested SQL (SQL inside a string) that starts before the offset
     * {@code before}.
     */
    private static void parseNested(
            Tokens outer, Deque<NestedSql> pending, int before, Dialect dialect, List<SchemaChange> into) {
        while (!pending.isEmpty() && pending.element().origin().start() < before) {
            NestedSql sql = pending.remove();
            parse(withSourcePositions(outer, sql), sql.nested(), dialect, into);
        }
    }

    /**
     * Returns the index at which the definition of a routine or trigger ends. That is the next semicolon if the body is
     * a string ({@code AS '…'}) or a call ({@code EXECUTE FUNCTION f()}), and otherwise the end of the tokens.
     */
    private static int endOfDefinition(Tokens tokens, int object) {
        boolean closed = false;
        for (int i = object + 1; i < tokens.size() && !tokens.is(i, "BEGIN"); i++) {
            if (tokens.is(i, ";")) {
                return closed ? i : tokens.size();
            }
            closed |= (tokens.is(i - 1, "AS")
                            && !tokens.is(i - 2, "EXECUTE")
                            && tokens.get(i).kind() == TokenKind.STRING)
                    || (tokens.is(i - 1, "EXECUTE") && (tokens.is(i, "FUNCTION") || tokens.is(i, "PROCEDURE")));
        }
        return tokens.size();
    }

    private static void change(Tokens part, int object, Dialect dialect, List<SchemaChange> into) {
        String kind = part.get(object).upperCase();
        DdlCursor cursor = new DdlCursor(part);
        while (cursor.position() <= object) {
            cursor.skip();
        }
        switch (part.get(0).upperCase()) {
            case "CREATE" -> CreateParser.parse(part, kind, isTemporary(part, object), cursor, dialect, into);
            case "ALTER" -> AlterParser.parse(part, kind, cursor, dialect, into);
            case "DROP" -> DropParser.parse(part, kind, cursor, into);
            default -> throw new AssertionError("unknown schema change: " + part.get(0));
        }
    }

    /** Returns the index of the object type (such as TABLE) if a change starts at {@code at}, otherwise -1. */
    private static int objectAt(Tokens tokens, int at) {
        boolean begins = tokens.is(at, "CREATE") || tokens.is(at, "ALTER") || tokens.is(at, "DROP");
        if (!begins
                || (at > 0 && BEFORE_NON_STATEMENT.contains(tokens.get(at - 1).upperCase()))) {
            return -1;
        }
        int limit = Math.min(tokens.size(), at + MAX_MODIFIERS);
        boolean definer = false;
        for (int i = at + 1; i < limit; i++) {
            Token token = tokens.get(i);
            String word = token.upperCase();
            if (token.kind() == TokenKind.WORD && OBJECTS.contains(word)) {
                return i;
            }
            definer |= token.is("DEFINER");
            boolean modifier = token.kind() == TokenKind.WORD && MODIFIERS.contains(word);
            if (!modifier && !token.is("=") && !definer) {
                return -1;
            }
        }
        return -1;
    }

    private static boolean hasBody(Tokens tokens, int object) {
        Token kind = tokens.get(object);
        return !kind.is("TABLE") && !kind.is("VIEW") && !kind.is("SYNONYM") && !kind.is("SCHEMA");
    }

    private static boolean isTemporary(Tokens part, int object) {
        return part.part(1, object).hasAny("TEMP", "TEMPORARY");
    }

    /** Returns the end of a change: the next semicolon or the start of the next change. */
    private static int endOf(TokenCursor code, int from) {
        return code.findFirst(from, code.size(), i -> code.is(i, ";") || objectAt(code.tokens(), i) >= 0);
    }

    /**
     * Returns the tokens of SQL inside a string. If the string contains escapes, every token gets the source position
     * of the opening quote, because baseline files of version 1 store that position for such schema changes.
     */
    private static Tokens withSourcePositions(Tokens outer, NestedSql sql) {
        Token origin = sql.origin();
        int start = outer.text().sourceOffset(origin.start());
        boolean verbatim = outer.text().sourceOffset(origin.end() - 1) != start
                && outer.text().text().substring(origin.start(), origin.end()).contains(origin.value());
        return origin.kind() != TokenKind.STRING || verbatim
                ? sql.tokens()
                : new Tokens(
                        SqlText.builder()
                                .appendWithHoles(sql.tokens().text().text(), start)
                                .build(),
                        sql.tokens().list());
    }
}
