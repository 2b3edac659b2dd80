package dev.fencing.sql.schema;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses the columns and constraints between the parentheses of {@code CREATE TABLE}. */
final class ColumnParser {

    /** The keywords that end the type in a column definition, such as the NOT of {@code epoch bigint NOT NULL}. */
    private static final Set<String> AFTER_TYPE = Set.of(
            "NOT",
            "NULL",
            "DEFAULT",
            "PRIMARY",
            "UNIQUE",
            "CHECK",
            "REFERENCES",
            "CONSTRAINT",
            "GENERATED",
            "AUTO_INCREMENT",
            "AUTOINCREMENT",
            "IDENTITY",
            "COLLATE",
            "COMMENT",
            "ON",
            "KEY",
            "AS",
            "CHARACTER",
            "CHARSET",
            "VISIBLE",
            "INVISIBLE",
            "FIRST",
            "AFTER",
            "USING",
            "ENCODE",
            "ENCRYPT",
            "STORAGE",
            "COMPRESSION",
            "ROWGUIDCOL",
            "SPARSE",
            "MASKED",
            "ENABLE",
            "DISABLE",
            "DEFERRABLE",
            "INITIALLY",
            "WITH",
            "SELECTIVITY",
            "SRID",
            "BEFORE");

    private static final Set<String> IMPLIES_NOT_NULL =
            Set.of("SERIAL", "BIGSERIAL", "SMALLSERIAL", "SERIAL2", "SERIAL4", "SERIAL8");

    private ColumnParser() {}

    /**
     * The parts of a table definition that the checks need.
     *
     * @param notNull the columns that a table constraint, such as the primary key, makes NOT NULL
     * @param copied the tables whose columns are copied with {@code LIKE}
     */
    record Elements(List<Column> columns, List<ForeignKey> foreignKeys, List<String> notNull, List<TableName> copied) {}

    /** A parsed column definition. {@code nullable} is empty if the definition does not say whether NULL is allowed. */
    record Definition(Column column, boolean hasType, Optional<Boolean> nullable, List<ForeignKey> foreignKeys) {}

    static Elements elements(TableName table, Tokens inside) {
        Elements found = new Elements(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<String> key = new ArrayList<>();
        for (Tokens part : DdlCursor.splitAtCommas(inside)) {
            element(table, part, found);
            key.addAll(primaryKey(part));
        }
        for (int i = 0; i < found.columns().size(); i++) {
            Column column = found.columns().get(i);
            if (found.notNull().contains(column.name())) {
                found.columns().set(i, column.nullable(false));
            }
            if (key.contains(column.name())) {
                found.columns().set(i, found.columns().get(i).asKey());
            }
        }
        return found;
    }

    /** Returns the columns that a column definition or a table constraint makes the primary key. */
    private static List<String> primaryKey(Tokens part) {
        DdlCursor cursor = new DdlCursor(part);
        boolean isConstraint = cursor.seesOneOf("CONSTRAINT", "PRIMARY");
        Optional<String> column = isConstraint ? Optional.empty() : cursor.takeColumn();
        while (!cursor.atEnd()) {
            if (cursor.take("PRIMARY", "KEY")) {
                cursor.takeOneOf("CLUSTERED", "NONCLUSTERED");
                return column.map(List::of).or(cursor::takeColumns).orElse(List.of());
            }
            cursor.skip();
        }
        return List.of();
    }

    private static void element(TableName table, Tokens part, Elements into) {
        DdlCursor cursor = new DdlCursor(part);
        if (cursor.take("LIKE")) {
            cursor.takeName().ifPresent(into.copied()::add);
            return;
        }
        if (constraint(table, part, into)) {
            return;
        }
        definition(table, part).ifPresent(definition -> {
            into.columns().add(definition.column());
            into.foreignKeys().addAll(definition.foreignKeys());
        });
    }

    /** Parses a table constraint and adds it to {@code into}. Returns false if the part is a column instead. */
    static boolean constraint(TableName table, Tokens part, Elements into) {
        DdlCursor cursor = new DdlCursor(part);
        Optional<String> name = Optional.empty();
        boolean named = cursor.take("CONSTRAINT");
        if (named) {
            cursor.skipIfExists();
            if (!cursor.seesOneOf("FOREIGN", "PRIMARY", "UNIQUE", "CHECK")) {
                name = cursor.takeColumn();
            }
        }
        if (cursor.sees("PRIMARY", "KEY")) {
            while (!cursor.atEnd() && !cursor.sees("(")) {
                cursor.skip();
            }
            cursor.takeColumns().ifPresent(into.notNull()::addAll);
            return true;
        }
        if (cursor.take("FOREIGN", "KEY")) {
            cursor.skipIfExists();
            if (!cursor.sees("(")) {
                Optional<String> index = cursor.takeColumn();
                name = name.isPresent() ? name : index;
            }
            List<String> columns = cursor.takeColumns().orElse(List.of());
            references(part, table, name, columns, cursor).ifPresent(into.foreignKeys()::add);
            return true;
        }
        if (cursor.take("CHECK")) {
            cursor.takeParentheses().flatMap(ColumnParser::notNullCheck).ifPresent(into.notNull()::add);
            return true;
        }
        if (cursor.take("NOT", "NULL")) {
            cursor.takeColumn().ifPresent(into.notNull()::add);
            return true;
        }
        if (cursor.takeOneOf("UNIQUE", "EXCLUDE", "FULLTEXT", "SPATIAL") || cursor.take("PERIOD", "FOR")) {
            return true;
        }
        return named || isIndex(cursor);
    }

    /**
     * Matches MySQL's index definition {@code KEY name (columns)}. The parenthesis or USING after the name
     * distinguishes it from a column named {@code key}, as in {@code key text}.
     */
    private static boolean isIndex(DdlCursor cursor) {
        if (!cursor.takeOneOf("KEY", "INDEX")) {
            return false;
        }
        cursor.takeColumn();
        return cursor.sees("(") || cursor.sees("USING");
    }

    /** Parses a column definition: its name, type and constraints. */
    static Optional<Definition> definition(TableName table, Tokens part) {
        DdlCursor cursor = new DdlCursor(part);
        return cursor.takeColumn().map(name -> definition(table, name, cursor, part));
    }

    /** Parses the part of a column definition after the name. */
    static Definition definition(TableName table, String name, DdlCursor cursor, Tokens part) {
        List<Token> type = type(cursor);
        Optional<Boolean> nullable = Optional.empty();
        List<ForeignKey> foreignKeys = new ArrayList<>();
        if (!type.isEmpty() && IMPLIES_NOT_NULL.contains(type.get(0).upperCase())) {
            nullable = Optional.of(false);
        }
        Optional<String> constraint = Optional.empty();
        boolean zero = false;
        while (!cursor.atEnd()) {
            if (cursor.take("NOT", "NULL") || cursor.take("PRIMARY", "KEY") || cursor.take("IDENTITY")) {
                nullable = Optional.of(false);
            } else if (cursor.take("AS", "IDENTITY") || cursor.take("DEFAULT", "ON", "NULL")) {
                nullable = Optional.of(false);
            } else if (cursor.take("DEFAULT")) {
                zero = isZero(cursor);
            } else if (cursor.take("NULL")) {
                nullable = nullable.isPresent() ? nullable : Optional.of(true);
            } else if (cursor.take("CONSTRAINT")) {
                constraint = cursor.takeColumn();
            } else if (cursor.take("CHECK")) {
                Optional<String> notNull = cursor.takeParentheses().flatMap(ColumnParser::notNullCheck);
                nullable = notNull.equals(Optional.of(name)) ? Optional.of(false) : nullable;
            } else if (cursor.sees("REFERENCES")) {
                references(part, table, constraint, List.of(name), cursor).ifPresent(foreignKeys::add);
            } else if (cursor.takeParentheses().isEmpty()) {
                cursor.skip();
            }
        }
        Column column = new Column(name, DataType.of(type), nullable.orElse(true), zero);
        return new Definition(column, !type.isEmpty(), nullable, foreignKeys);
    }

    /** Parses a default value and returns whether it is 0. */
    private static boolean isZero(DdlCursor cursor) {
        Optional<Tokens> inside = cursor.takeParentheses();
        if (inside.isPresent()) {
            // SQL Server's tools generate DEFAULT ((0)).
            Tokens value = withoutParentheses(inside.get());
            return !value.isEmpty() && value.get(0).value().equals("0");
        }
        boolean zero = cursor.peek().filter(t -> t.value().equals("0")).isPresent();
        if (!cursor.atEnd()) {
            cursor.skip();
        }
        // Skip the arguments of a function or cast.
        cursor.takeParentheses();
        return zero;
    }

    /** Consumes and returns the tokens of a type; empty if no type follows. */
    static List<Token> type(DdlCursor cursor) {
        int from = cursor.position();
        while (!cursor.atEnd()) {
            boolean ends = cursor.peek()
                    .filter(t -> t.kind() == TokenKind.WORD)
                    .filter(t -> AFTER_TYPE.contains(t.upperCase()))
                    .isPresent();
            if (ends || cursor.sees(";")) {
                break;
            }
            if (cursor.takeParentheses().isEmpty()) {
                cursor.skip();
            }
        }
        return cursor.since(from).list();
    }

    /** Parses {@code REFERENCES parent [(columns)] [ON DELETE …] [ON UPDATE …]}. */
    private static Optional<ForeignKey> references(
            Tokens at, TableName child, Optional<String> name, List<String> columns, DdlCursor cursor) {
        if (!cursor.take("REFERENCES")) {
            return Optional.empty();
        }
        Optional<TableName> parent = cursor.takeName();
        List<String> referenced = cursor.takeColumns().orElse(List.of());
        ForeignKey.Action onDelete = ForeignKey.Action.REFUSE;
        ForeignKey.Action onUpdate = ForeignKey.Action.REFUSE;
        while (!cursor.atEnd()) {
            if (cursor.take("ON", "DELETE")) {
                onDelete = action(cursor);
            } else if (cursor.take("ON", "UPDATE")) {
                onUpdate = action(cursor);
            } else if (cursor.take("MATCH")) {
                cursor.skip();
            } else if (!cursor.takeOneOf("DEFERRABLE", "INITIALLY", "DEFERRED", "IMMEDIATE")
                    && !cursor.take("NOT", "DEFERRABLE")
                    && !cursor.take("NOT", "FOR", "REPLICATION")) {
                break;
            }
        }
        if (parent.isEmpty()) {
            return Optional.empty();
        }
        String known = name.orElse(child.name() + "_" + String.join("_", columns) + "_fkey");
        return Optional.of(new ForeignKey(at, known, child, columns, parent.get(), referenced, onDelete, onUpdate));
    }

    private static ForeignKey.Action action(DdlCursor cursor) {
        if (cursor.take("CASCADE")) {
            return ForeignKey.Action.CASCADE;
        }
        if (cursor.take("SET", "NULL")) {
            cursor.takeParentheses();
            return ForeignKey.Action.SET_NULL;
        }
        if (cursor.take("SET", "DEFAULT")) {
            cursor.takeParentheses();
            return ForeignKey.Action.SET_DEFAULT;
        }
        if (!cursor.take("NO", "ACTION")) {
            cursor.takeOneOf("RESTRICT");
        }
        return ForeignKey.Action.REFUSE;
    }

    private static Tokens withoutParentheses(Tokens expression) {
        TokenCursor code = TokenCursor.of(expression);
        return code.part(code.withoutParentheses(new Range(0, code.size())));
    }

    /** Returns the column if the CHECK condition is exactly {@code column IS NOT NULL}. */
    private static Optional<String> notNullCheck(Tokens inside) {
        DdlCursor cursor = new DdlCursor(withoutParentheses(inside));
        Optional<String> column = cursor.takeColumn();
        return column.isPresent() && cursor.take("IS", "NOT", "NULL") && cursor.atEnd() ? column : Optional.empty();
    }
}
