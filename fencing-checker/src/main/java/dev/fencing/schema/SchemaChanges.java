package dev.fencing.schema;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.script.Statement;
import dev.fencing.write.NestedSql;
import dev.fencing.write.ParsedStatement;
import dev.fencing.write.parse.WriteFinder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Finds what a statement does to the schema.
 *
 * <p>A change counts wherever the statement makes it at once: at its beginning, behind a guard ({@code IF OBJECT_ID(…)
 * IS NOT NULL DROP TABLE …}), in a batch without semicolons, in an anonymous block, in dynamic SQL. The body of a
 * routine or trigger changes nothing when it is defined.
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

    /** What can stand between CREATE and the kind of object. */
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

    /** Words in front of CREATE, ALTER or DROP that show it to be something else: a privilege, an event, a question. */
    private static final Set<String> NOT_BEFORE =
            Set.of("GRANT", "REVOKE", "DENY", "AFTER", "BEFORE", "FOR", "ON", "SHOW", ",");

    private static final int LONGEST_MODIFIERS = 16;

    private SchemaChanges() {}

    /** The changes that the statement makes, in order; none if it makes none that concern a table's rows. */
    public static List<SchemaChange> in(Statement statement, Dialect dialect) {
        return in(WriteFinder.parse(statement, dialect), dialect);
    }

    /** The same for a parsed statement. Nested SQL comes from the traversal that found its writes. */
    public static List<SchemaChange> in(ParsedStatement statement, Dialect dialect) {
        List<SchemaChange> changes = new ArrayList<>();
        read(statement.tokens(), statement.nested(), dialect, changes);
        return List.copyOf(changes);
    }

    private static void read(Tokens tokens, List<NestedSql> nested, Dialect dialect, List<SchemaChange> into) {
        if (RenameParser.read(tokens, into)) {
            return;
        }
        if (tokens.is(0, "SELECT") && dialect.selectIntoCreatesTable(false)) {
            CreateParser.selectInto(tokens, into);
        }
        Deque<NestedSql> pending = new ArrayDeque<>(nested);
        int at = 0;
        while (at < tokens.size()) {
            readNested(tokens, pending, tokens.get(at).start(), dialect, into);
            int object = objectAt(tokens, at);
            if (object < 0) {
                if (tokens.is(at, "EXEC") || tokens.is(at, "EXECUTE")) {
                    RenameParser.procedure(tokens.part(at, tokens.size()), into);
                }
                at++;
                continue;
            }
            boolean definesBody = !tokens.is(at, "DROP") && isBody(tokens, object);
            int end = definesBody ? endOfDefinition(tokens, object) : endOf(tokens, object + 1);
            change(tokens.part(at, end), object - at, dialect, into);
            while (definesBody
                    && !pending.isEmpty()
                    && pending.element().origin().start() < tokens.get(end - 1).end()) {
                pending.remove();
            }
            at = end;
        }
        readNested(tokens, pending, tokens.end(), dialect, into);
    }

    /** Reads the nested SQL that begins before a position. */
    private static void readNested(
            Tokens outer, Deque<NestedSql> pending, int before, Dialect dialect, List<SchemaChange> into) {
        while (!pending.isEmpty() && pending.element().origin().start() < before) {
            NestedSql sql = pending.remove();
            read(located(outer, sql), sql.nested(), dialect, into);
        }
    }

    /** A body that is a string or a function call ends at the semicolon; any other takes the rest of the code. */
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
        String kind = part.get(object).value().toUpperCase(Locale.ROOT);
        Reader reader = new Reader(part);
        while (reader.position() <= object) {
            reader.skip();
        }
        switch (part.get(0).value().toUpperCase(Locale.ROOT)) {
            case "CREATE" -> CreateParser.read(part, kind, isTemporary(part, object), reader, into);
            case "ALTER" -> AlterParser.read(part, kind, reader, dialect, into);
            case "DROP" -> DropParser.read(part, kind, reader, into);
            default -> throw new AssertionError("unknown schema change: " + part.get(0));
        }
    }

    /** The index of the kind of object that a change which begins at {@code at} is about; -1 if none begins there. */
    private static int objectAt(Tokens tokens, int at) {
        boolean begins = tokens.is(at, "CREATE") || tokens.is(at, "ALTER") || tokens.is(at, "DROP");
        if (!begins || (at > 0 && NOT_BEFORE.contains(tokens.get(at - 1).value().toUpperCase(Locale.ROOT)))) {
            return -1;
        }
        int limit = Math.min(tokens.size(), at + LONGEST_MODIFIERS);
        boolean definer = false;
        for (int i = at + 1; i < limit; i++) {
            Token token = tokens.get(i);
            String word = token.value().toUpperCase(Locale.ROOT);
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

    private static boolean isBody(Tokens tokens, int object) {
        Token kind = tokens.get(object);
        return !kind.is("TABLE") && !kind.is("VIEW") && !kind.is("SYNONYM") && !kind.is("SCHEMA");
    }

    private static boolean isTemporary(Tokens part, int object) {
        for (int i = 1; i < object; i++) {
            if (part.is(i, "TEMP") || part.is(i, "TEMPORARY")) {
                return true;
            }
        }
        return false;
    }

    /** Where the change ends: at a semicolon, or where the next one begins. */
    private static int endOf(Tokens tokens, int from) {
        int depth = 0;
        for (int i = from; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (token.is("(")) {
                depth++;
            } else if (token.is(")")) {
                depth--;
            } else if (depth <= 0 && (token.is(";") || objectAt(tokens, i) >= 0)) {
                return i;
            }
        }
        return tokens.size();
    }

    /** Changes in a string with escapes are located at its quote: version 1 baselines depend on that position. */
    private static Tokens located(Tokens outer, NestedSql sql) {
        Token origin = sql.origin();
        int start = outer.text().sourceOffset(origin.start());
        boolean verbatim = outer.text().sourceOffset(origin.end() - 1) != start
                && outer.text().chars().substring(origin.start(), origin.end()).contains(origin.value());
        return origin.kind() != TokenKind.STRING || verbatim
                ? sql.tokens()
                : new Tokens(
                        SqlText.builder()
                                .appendWithHoles(sql.tokens().text().text(), start)
                                .build(),
                        sql.tokens().list());
    }
}
