package dev.fencing.sql.schema;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses standalone rename statements: {@code RENAME TABLE a TO b}, {@code RENAME a TO b} and {@code sp_rename}. */
final class RenameParser {

    private RenameParser() {}

    /** Adds the renames of a RENAME statement. Returns false for any other statement. */
    static boolean parse(Tokens tokens, List<SchemaChange> into) {
        DdlCursor cursor = new DdlCursor(tokens);
        if (!cursor.take("RENAME")) {
            return false;
        }
        cursor.takeOneOf("TABLE", "TABLES");
        cursor.skipIfExists();
        // MySQL applies the renames from left to right, so one statement can swap two tables.
        do {
            Optional<TableName> from = cursor.takeName();
            boolean to = cursor.take("TO");
            Optional<TableName> name = cursor.takeName();
            if (from.isPresent() && to && name.isPresent()) {
                into.add(new SchemaChange.RenameTable(tokens, from.get(), inSchemaOf(from.get(), name.get())));
            }
        } while (cursor.take(","));
        return true;
    }

    /** Parses SQL Server's {@code EXEC sp_rename 'inventory.writer_epoch', 'version', 'COLUMN'}. */
    static void procedure(Tokens tokens, List<SchemaChange> into) {
        DdlCursor cursor = new DdlCursor(tokens);
        cursor.skip();
        Optional<TableName> called = cursor.takeName();
        if (called.isEmpty() || !called.get().name().equals("sp_rename")) {
            return;
        }
        List<String> arguments = new ArrayList<>();
        while (!cursor.atEnd() && !cursor.sees(";") && arguments.size() < 3) {
            cursor.peek().filter(RenameParser::isArgument).ifPresent(t -> arguments.add(t.value()));
            cursor.skip();
        }
        if (arguments.size() < 2) {
            return;
        }
        List<String> path = names(arguments.get(0));
        String to = arguments.get(1).toLowerCase(Locale.ROOT);
        boolean column = arguments.size() > 2 && arguments.get(2).equalsIgnoreCase("COLUMN");
        int last = path.size() - 1;
        if (column && last >= 1) {
            into.add(new SchemaChange.RenameColumn(tokens, name(path, last - 1), path.get(last), to));
        } else if (!column && last >= 0) {
            TableName from = name(path, last);
            into.add(new SchemaChange.RenameTable(tokens, from, new TableName(from.schema(), to)));
        }
    }

    /** Returns the new name of a renamed table. If it has no schema, the table stays in the schema of its old name. */
    static TableName inSchemaOf(TableName old, TableName renamed) {
        return renamed.schema().isPresent() ? renamed : new TableName(old.schema(), renamed.name());
    }

    private static boolean isArgument(Token token) {
        return token.kind() == TokenKind.STRING || token.kind() == TokenKind.QUOTED_NAME;
    }

    private static TableName name(List<String> path, int index) {
        Optional<String> schema = index > 0 ? Optional.of(path.get(index - 1)) : Optional.empty();
        return new TableName(schema, path.get(index));
    }

    private static List<String> names(String path) {
        List<String> names = new ArrayList<>();
        for (String part : path.split("\\.", -1)) {
            String bare = part.replace("[", "").replace("]", "").replace("\"", "");
            names.add(bare.toLowerCase(Locale.ROOT));
        }
        return names;
    }
}
