package dev.fencing.sql.schema;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses {@code ALTER} of tables, views, routines and triggers. An ALTER TABLE may have any number of actions. */
final class AlterParser {

    private static final Set<String> VERBS = Set.of("ADD", "DROP", "MODIFY", "RENAME", "ALTER", "CHANGE");

    private AlterParser() {}

    static void parse(Tokens at, String kind, DdlCursor cursor, Dialect dialect, List<SchemaChange> into) {
        cursor.skipIfExists();
        cursor.take("ONLY");
        Optional<TableName> name = cursor.takeName();
        if (name.isEmpty()) {
            return;
        }
        switch (kind) {
            case "TABLE" -> table(at, name.get(), cursor, dialect, into);
            case "VIEW" -> view(at, name.get(), cursor, dialect, into);
            case "SCHEMA" -> transfer(at, name.get(), cursor, into);
            case "FUNCTION", "PROCEDURE", "PROC" -> {
                // In SQL Server, ALTER gives the routine a new body. In other databases it only changes an option,
                // which can be ignored.
                if (hasBody(cursor)) {
                    into.add(new SchemaChange.Define(at, CreateParser.routine(name.get(), cursor)));
                }
            }
            case "TRIGGER" -> {
                if (hasBody(cursor)) {
                    into.add(new SchemaChange.Define(at, CreateParser.trigger(name.get(), cursor)));
                }
            }
            default -> {
                // Altering any other kind of object has no effect on writes.
            }
        }
    }

    private static boolean hasBody(DdlCursor cursor) {
        return cursor.rest().hasAny("AS");
    }

    private static void view(Tokens at, TableName name, DdlCursor cursor, Dialect dialect, List<SchemaChange> into) {
        if (cursor.take("RENAME", "TO")) {
            cursor.takeName().ifPresent(to -> into.add(rename(at, name, to)));
        } else if (hasBody(cursor)) {
            into.add(new SchemaChange.CreateView(at, name, ViewParser.parse(cursor, dialect)));
        }
    }

    /** Parses SQL Server's {@code ALTER SCHEMA app TRANSFER dbo.inventory}, which moves a table to another schema. */
    private static void transfer(Tokens at, TableName schema, DdlCursor cursor, List<SchemaChange> into) {
        if (cursor.take("TRANSFER")) {
            if (cursor.take("OBJECT")) {
                cursor.take(":");
                cursor.take(":");
                cursor.take("::");
            }
            cursor.takeName()
                    .ifPresent(table -> into.add(
                            new SchemaChange.RenameTable(at, table, TableName.of(schema.name(), table.name()))));
        }
    }

    private static void table(
            Tokens statement, TableName table, DdlCursor cursor, Dialect dialect, List<SchemaChange> into) {
        cursor.take("*");
        String verb = "";
        boolean first = true;
        for (Tokens part : actions(cursor.rest())) {
            DdlCursor action = new DdlCursor(part);
            if (action.take("WITH")) {
                // Skip the word CHECK or NOCHECK in SQL Server's ALTER TABLE t WITH CHECK ADD ...
                action.skip();
            }
            Optional<String> keyword =
                    action.peek().filter(t -> t.kind() == TokenKind.WORD).map(Token::upperCase);
            if (keyword.filter(VERBS::contains).isPresent()) {
                verb = keyword.get();
                action.skip();
            } else if (first || isOther(action)) {
                verb = "";
            }
            // Findings for the first action point to the start of the ALTER TABLE, and those for later actions to the
            // action itself.
            Tokens at = first ? statement : part;
            first = false;
            switch (verb) {
                case "ADD" -> add(at, table, action, into);
                case "DROP" -> drop(at, table, action, into);
                case "ALTER" -> alter(at, table, action, dialect, into);
                case "MODIFY" -> modify(at, table, action, dialect, into);
                case "CHANGE" -> change(at, table, action, into);
                case "RENAME" -> rename(at, table, action, into);
                default -> other(at, table, action, into);
            }
        }
    }

    /**
     * Splits the actions of an ALTER TABLE at commas. Oracle needs no comma after an action in parentheses, as in
     * {@code ADD (a int) DROP (b)}.
     */
    private static List<Tokens> actions(Tokens tokens) {
        List<Tokens> actions = new ArrayList<>();
        for (Tokens part : DdlCursor.splitAtCommas(tokens)) {
            TokenCursor code = TokenCursor.of(part);
            int start = 0;
            for (int i = 0; i < code.size(); i = code.next(i)) {
                if (code.is(i - 1, ")") && code.isAny(i, "ADD", "DROP", "MODIFY", "RENAME")) {
                    actions.add(code.part(start, i));
                    start = i;
                }
            }
            actions.add(code.part(start, code.size()));
        }
        return actions;
    }

    private static void add(Tokens at, TableName table, DdlCursor action, List<SchemaChange> into) {
        if (action.sees("PARTITION") || action.sees("SUBPARTITION")) {
            return;
        }
        action.take("COLUMN");
        action.skipIfExists();
        Optional<Tokens> list = action.takeParentheses();
        ColumnParser.Elements elements = ColumnParser.elements(table, list.orElse(action.rest()));
        elements.columns().forEach(column -> into.add(new SchemaChange.AddColumn(at, table, column)));
        elements.foreignKeys().forEach(key -> into.add(new SchemaChange.AddForeignKey(at, key)));
        for (String column : elements.notNull()) {
            if (elements.columns().stream().noneMatch(c -> c.name().equals(column))) {
                into.add(nullable(at, table, column, false));
            }
        }
    }

    private static void drop(Tokens at, TableName table, DdlCursor action, List<SchemaChange> into) {
        if (action.take("CONSTRAINT", "ALL")) {
            into.add(new SchemaChange.DropForeignKeys(at, table));
            return;
        }
        if (action.take("CONSTRAINT") || action.take("FOREIGN", "KEY")) {
            action.skipIfExists();
            action.takeColumn().ifPresent(name -> into.add(new SchemaChange.DropConstraint(at, table, name)));
            return;
        }
        if (action.sees("PRIMARY", "KEY")
                || action.seesOneOf(
                        "INDEX", "KEY", "PARTITION", "SUBPARTITION", "CHECK", "UNIQUE", "UNUSED", "PERIOD")) {
            return;
        }
        action.takeOneOf("COLUMN", "COLUMNS");
        action.skipIfExists();
        Optional<List<String>> list = action.takeColumns();
        if (list.isPresent()) {
            list.get().forEach(column -> into.add(new SchemaChange.DropColumn(at, table, column)));
            return;
        }
        action.takeColumn().ifPresent(name -> {
            into.add(new SchemaChange.DropColumn(at, table, name));
            // SQL Server allows DROP name without the keyword CONSTRAINT, so the name may be a constraint instead of a
            // column.
            into.add(new SchemaChange.DropConstraint(at, table, name));
        });
    }

    private static void alter(Tokens at, TableName table, DdlCursor action, Dialect dialect, List<SchemaChange> into) {
        if (!action.take("COLUMN") && action.seesOneOf("INDEX", "CHECK", "CONSTRAINT")) {
            return;
        }
        action.skipIfExists();
        Optional<String> parsed = action.takeColumn();
        if (parsed.isEmpty()) {
            return;
        }
        String column = parsed.get();
        if (action.take("SET", "NOT", "NULL") || action.take("SET", "DATA", "NOT", "NULL")) {
            into.add(nullable(at, table, column, false));
        } else if (action.take("DROP", "NOT", "NULL") || action.take("SET", "NULL") || action.take("NULL")) {
            into.add(nullable(at, table, column, true));
        } else if (action.take("NOT", "NULL")) {
            into.add(nullable(at, table, column, false));
        } else if (action.take("TYPE") || action.take("SET", "DATA", "TYPE")) {
            DataType type = DataType.of(ColumnParser.type(action));
            into.add(new SchemaChange.RedefineColumn(at, table, column, Optional.of(type), Optional.empty()));
            if (computesValues(column, action.rest())) {
                into.add(new SchemaChange.ReplaceValues(at, table, column, replacesValues(column, action.rest())));
            }
        } else if (action.take("RENAME", "TO")) {
            action.takeColumn().ifPresent(to -> into.add(new SchemaChange.RenameColumn(at, table, column, to)));
        } else if (!action.seesOneOf("SET", "DROP", "ADD", "RESTART", "SELECTIVITY", "RESET", "DEFAULT")) {
            redefine(at, table, column, action, dialect.redefiningForgetsNotNull(), into);
        }
    }

    /**
     * Whether a type change has a USING expression that ignores the column's old value, as in {@code TYPE bigint USING
     * 0}.
     */
    private static boolean replacesValues(String column, Tokens type) {
        return type.hasAny("USING") && !type.mentions(column);
    }

    /**
     * Whether a type change has a USING expression other than the column itself, a cast of it, or its time in some
     * zone.
     */
    private static boolean computesValues(String column, Tokens type) {
        String value = type.list().stream()
                .dropWhile(t -> !t.is("USING"))
                .skip(1)
                .map(Token::value)
                .collect(Collectors.joining(" "));
        String name = "(?:\\w++ \\. )?" + Pattern.quote(column);
        String target = "[\\w .\\[\\](),]++";
        return !value.isEmpty()
                && !value.matches("(?i)[( ]*+(?:" + name + "[) ]*+(?:: ?: " + target + "|AT TIME ZONE .*+)*+|CAST \\( "
                        + name + " AS " + target + ")");
    }

    private static void modify(Tokens at, TableName table, DdlCursor action, Dialect dialect, List<SchemaChange> into) {
        if (action.seesOneOf("CONSTRAINT", "PARTITION", "PRIMARY", "UNIQUE", "NESTED", "LOB", "DEFAULT")) {
            return;
        }
        action.take("COLUMN");
        action.skipIfExists();
        Optional<Tokens> list = action.takeParentheses();
        for (Tokens part : list.map(DdlCursor::splitAtCommas).orElse(List.of(action.rest()))) {
            DdlCursor column = new DdlCursor(part);
            boolean dropsNotNull = list.isEmpty() && dialect.redefiningForgetsNotNull();
            column.takeColumn().ifPresent(name -> redefine(at, table, name, column, dropsNotNull, into));
        }
    }

    private static void change(Tokens at, TableName table, DdlCursor action, List<SchemaChange> into) {
        action.take("COLUMN");
        action.skipIfExists();
        Optional<String> from = action.takeColumn();
        Optional<String> to = action.takeColumn();
        if (from.isPresent() && to.isPresent()) {
            if (!from.equals(to)) {
                into.add(new SchemaChange.RenameColumn(at, table, from.get(), to.get()));
            }
            redefine(at, table, to.get(), action, true, into);
        }
    }

    /**
     * Parses the new type and nullability of a column.
     *
     * @param dropsNotNull whether the column becomes nullable unless the new definition repeats NOT NULL, as with
     *     MySQL's MODIFY
     */
    private static void redefine(
            Tokens at,
            TableName table,
            String column,
            DdlCursor action,
            boolean dropsNotNull,
            List<SchemaChange> into) {
        Tokens rest = action.rest();
        ColumnParser.Definition definition = ColumnParser.definition(table, column, new DdlCursor(rest), rest);
        boolean typed = definition.hasType();
        if (!typed && definition.nullable().isEmpty()) {
            return;
        }
        Optional<Boolean> nullable = definition.nullable();
        if (nullable.isEmpty() && dropsNotNull && typed) {
            nullable = Optional.of(true);
        }
        Optional<DataType> type = typed ? Optional.of(definition.column().type()) : Optional.empty();
        into.add(new SchemaChange.RedefineColumn(at, table, column, type, nullable));
        definition.foreignKeys().forEach(key -> into.add(new SchemaChange.AddForeignKey(at, key)));
    }

    private static void rename(Tokens at, TableName table, DdlCursor action, List<SchemaChange> into) {
        if (action.takeOneOf("CONSTRAINT", "INDEX", "KEY")) {
            Optional<String> from = action.takeColumn();
            action.take("TO");
            Optional<String> to = action.takeColumn();
            if (from.isPresent() && to.isPresent()) {
                into.add(new SchemaChange.RenameConstraint(at, table, from.get(), to.get()));
            }
            return;
        }
        boolean column = action.take("COLUMN");
        if (!column && action.takeOneOf("TO", "AS")) {
            action.takeName().ifPresent(to -> into.add(rename(at, table, to)));
            return;
        }
        action.skipIfExists();
        int start = action.position();
        Optional<String> from = action.takeColumn();
        boolean renames = action.take("TO");
        Optional<String> to = action.takeColumn();
        if (from.isPresent() && renames && to.isPresent()) {
            into.add(new SchemaChange.RenameColumn(at, table, from.get(), to.get()));
        } else if (from.isPresent() && !renames) {
            // MySQL renames a table without TO: ALTER TABLE inventory RENAME stock_item
            new DdlCursor(action.since(start)).takeName().ifPresent(name -> into.add(rename(at, table, name)));
        }
    }

    /** Whether a later action is one of its own, and not a further column of SQL Server's {@code ADD a int, b int}. */
    private static boolean isOther(DdlCursor action) {
        TokenCursor code = TokenCursor.of(action.rest());
        return code.is(0, "INHERIT")
                || (code.isAny(0, "ENABLE", "DISABLE", "NO")
                        && code.isAny(1, "TRIGGER", "REPLICA", "ALWAYS", "RULE", "ROW", "INHERIT"));
    }

    private static void other(Tokens at, TableName table, DdlCursor action, List<SchemaChange> into) {
        if (action.take("SET", "SCHEMA")) {
            action.takeColumn()
                    .ifPresent(schema ->
                            into.add(new SchemaChange.RenameTable(at, table, TableName.of(schema, table.name()))));
        } else if (action.take("SET", "UNUSED")) {
            action.take("COLUMN");
            Optional<List<String>> list = action.takeColumns();
            list.or(() -> action.takeColumn().map(List::of))
                    .ifPresent(columns -> columns.forEach(c -> into.add(new SchemaChange.DropColumn(at, table, c))));
        } else if (action.take("ATTACH", "PARTITION")) {
            action.takeName().ifPresent(child -> into.add(new SchemaChange.AttachChild(at, table, child)));
        } else if (action.take("DETACH", "PARTITION")) {
            action.takeName().ifPresent(child -> into.add(new SchemaChange.DetachChild(at, table, child)));
        } else if (action.take("INHERIT")) {
            action.takeName().ifPresent(parent -> into.add(new SchemaChange.AttachChild(at, parent, table)));
        } else if (action.take("NO", "INHERIT")) {
            action.takeName().ifPresent(parent -> into.add(new SchemaChange.DetachChild(at, parent, table)));
        } else if (action.take("DISABLE", "TRIGGER") || action.take("ENABLE", "REPLICA", "TRIGGER")) {
            into.add(switchTrigger(at, table, action, false));
        } else if (action.take("ENABLE", "TRIGGER") || action.take("ENABLE", "ALWAYS", "TRIGGER")) {
            into.add(switchTrigger(at, table, action, true));
        }
    }

    /**
     * Parses the trigger name after {@code ENABLE TRIGGER} or {@code DISABLE TRIGGER}. A name that is computed at run
     * time may refer to any trigger, so it is treated like {@code ALL}.
     */
    private static SchemaChange switchTrigger(Tokens at, TableName table, DdlCursor action, boolean fires) {
        return new SchemaChange.SwitchTrigger(
                at, table, action.takeOneOf("ALL", "USER") ? Optional.empty() : action.takeColumn(), fires);
    }

    private static SchemaChange rename(Tokens at, TableName from, TableName to) {
        return new SchemaChange.RenameTable(at, from, RenameParser.inSchemaOf(from, to));
    }

    private static SchemaChange nullable(Tokens at, TableName table, String column, boolean nullable) {
        return new SchemaChange.RedefineColumn(at, table, column, Optional.empty(), Optional.of(nullable));
    }
}
