package dev.fencing.sql.schema;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses {@code DROP} of one or more tables, views, synonyms, routines, triggers or rules. */
final class DropParser {

    private DropParser() {}

    static void parse(Tokens at, String kind, DdlCursor cursor, List<SchemaChange> into) {
        if (kind.equals("PACKAGE") && cursor.take("BODY")) {
            drop(at, "PACKAGE BODY", cursor, into);
            return;
        }
        do {
            cursor.skipIfExists();
            drop(at, kind, cursor, into);
        } while (cursor.take(","));
    }

    private static void drop(Tokens at, String kind, DdlCursor cursor, List<SchemaChange> into) {
        Optional<TableName> parsed = cursor.takeName();
        if (parsed.isEmpty()) {
            return;
        }
        TableName name = parsed.get();
        switch (kind) {
            case "TABLE" -> into.add(new SchemaChange.DropTable(at, name));
            case "VIEW" -> into.add(new SchemaChange.DropView(at, name));
            case "SYNONYM" -> into.add(new SchemaChange.DropSynonym(at, name));
            case "PACKAGE" -> into.add(undefine(at, StoredDefinition.Kind.PACKAGE, name, cursor));
            case "PACKAGE BODY" -> into.add(undefine(at, StoredDefinition.Kind.PACKAGE_BODY, name, cursor));
            case "TRIGGER" -> into.add(undefine(at, StoredDefinition.Kind.TRIGGER, name, cursor));
            case "RULE" -> into.add(undefine(at, StoredDefinition.Kind.RULE, name, cursor));
            case "FUNCTION", "PROCEDURE", "PROC", "ROUTINE" ->
                into.add(undefine(at, StoredDefinition.Kind.ROUTINE, name, cursor));
            default -> {
                // DROP SCHEMA is ignored, because it does not name the tables that it drops.
            }
        }
    }

    private static SchemaChange undefine(Tokens at, StoredDefinition.Kind kind, TableName name, DdlCursor cursor) {
        Optional<List<String>> parameters = cursor.takeParentheses().map(DropParser::parameters);
        Optional<TableName> on = cursor.take("ON") ? cursor.takeName() : Optional.empty();
        return new SchemaChange.Undefine(at, kind, name, parameters, on);
    }

    /** Returns each parameter as a lower-case string, without its default value. */
    static List<String> parameters(Tokens inside) {
        List<String> parameters = new ArrayList<>();
        for (Tokens part : DdlCursor.splitAtCommas(inside)) {
            StringBuilder text = new StringBuilder();
            for (Token token : part.list()) {
                if (token.is("DEFAULT") || token.is("=") || token.is(":=")) {
                    break;
                }
                if (!token.is("IN") && !token.is("INOUT") && !token.is("VARIADIC")) {
                    text.append(text.isEmpty() ? "" : " ").append(token.lowerCase());
                }
            }
            // PostgreSQL ignores OUT parameters when it resolves overloads.
            if (!text.toString().startsWith("out ")) {
                parameters.add(text.toString());
            }
        }
        return parameters;
    }
}
