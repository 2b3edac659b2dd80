package dev.fencing.input.liquibase;

import dev.fencing.input.format.DocumentNode;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Translates Liquibase's schema changes, such as {@code <addColumn>}, to SQL. Findings in that SQL point to the change
 * in the changelog. Changes that cannot affect a protected row or its epoch column, such as indexes and sequences, give
 * no SQL.
 *
 * @see <a href="https://docs.liquibase.com/change-types/home.html">Liquibase: change types</a>
 */
final class LiquibaseSql {

    /**
     * The Liquibase change types that are not translated to SQL, because they neither write rows nor alter a part of
     * the schema that the checks track.
     */
    private static final Set<String> WITHOUT_SQL = Set.of(
            "createIndex",
            "dropIndex",
            "addPrimaryKey",
            "dropPrimaryKey",
            "addUniqueConstraint",
            "dropUniqueConstraint",
            "createSequence",
            "alterSequence",
            "dropSequence",
            "renameSequence",
            "addCheckConstraint",
            "dropCheckConstraint",
            "enableCheckConstraint",
            "disableCheckConstraint",
            "validCheckSums",
            "setViewRemarks",
            "addAutoIncrement",
            "dropDefaultValue",
            "addDefaultValue",
            "setTableRemarks",
            "setColumnRemarks",
            "tagDatabase",
            "output",
            "empty",
            "stop",
            "comment",
            "validCheckSum",
            "preConditions",
            "rollback",
            "modifySql",
            "property",
            "dropSynonym");

    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\\w$]*+(?:[- ][\\w$]*+)++");

    private LiquibaseSql() {}

    /** Returns the SQL of a change, or empty if its type is unknown. Reports show it with the change's placeholders. */
    static Optional<List<SqlText>> keepingPlaceholders(DocumentNode change, ObjectQuoting quoting) {
        // The SQL is put together from plain strings, which forget what was filled in.
        List<SqlText> written =
                of(change.map(SqlText::withPlaceholders), quoting).orElse(List.of());
        return of(change, quoting)
                .map(statements -> IntStream.range(0, statements.size())
                        .mapToObj(i -> statements
                                .get(i)
                                .writtenAs(i < written.size() ? written.get(i).text() : "…"))
                        .toList());
    }

    private static Optional<List<SqlText>> of(DocumentNode change, ObjectQuoting quoting) {
        return switch (change.name()) {
            case "createTable" -> all(createTable(change, quoting));
            case "addColumn" -> Optional.of(addColumn(change));
            case "dropColumn", "markUnused" -> Optional.of(dropColumn(change));
            case "dropTable" ->
                all(at(change, "DROP TABLE " + table(change) + (change.is("cascadeConstraints") ? " CASCADE" : "")));
            case "renameTable" ->
                all(at(
                        change,
                        "ALTER TABLE " + name(change, "schemaName", "oldTableName") + " RENAME TO "
                                + identifier(value(change, "newTableName")) + quoting.comment()));
            case "renameColumn" ->
                all(alterTable(
                        change,
                        "RENAME COLUMN " + value(change, "oldColumnName") + " TO " + value(change, "newColumnName")));
            case "modifyDataType" ->
                all(alterTable(
                        change,
                        "ALTER COLUMN " + value(change, "columnName") + " TYPE " + value(change, "newDataType")));
            case "addNotNullConstraint" -> Optional.of(notNull(change));
            case "dropNotNullConstraint" ->
                all(alterTable(change, "ALTER COLUMN " + value(change, "columnName") + " DROP NOT NULL"));
            case "addForeignKeyConstraint" -> all(foreignKey(change));
            case "dropForeignKeyConstraint" -> all(dropForeignKey(change, value(change, "constraintName")));
            case "dropAllForeignKeyConstraints" -> all(dropForeignKey(change, "ALL"));
            case "renameView" ->
                all(at(
                        change,
                        "CREATE VIEW " + name(change, "schemaName", "newViewName") + " AS SELECT * FROM "
                                + name(change, "schemaName", "oldViewName")));
            case "dropView", "dropProcedure", "dropTrigger", "dropFunction", "dropPackage" -> all(drop(change));
            case "enableTrigger" -> Optional.of(switchTrigger(change, "ENABLE"));
            case "disableTrigger" -> Optional.of(switchTrigger(change, "DISABLE"));
            case "createSynonym" ->
                all(at(
                        change,
                        "CREATE OR REPLACE SYNONYM " + name(change, "synonymSchemaName", "synonymName") + " FOR "
                                + name(change, "objectSchemaName", "objectName")));
            default -> WITHOUT_SQL.contains(change.name()) ? Optional.of(List.of()) : LiquibaseRows.of(change);
        };
    }

    private static String baseTable(DocumentNode change) {
        return name(change, "baseTableSchemaName", "baseTableName");
    }

    private static SqlText alterTable(DocumentNode change, String action) {
        return at(change, "ALTER TABLE " + table(change) + " " + action);
    }

    private static SqlText dropForeignKey(DocumentNode change, String key) {
        return at(change, "ALTER TABLE " + baseTable(change) + " DROP CONSTRAINT " + key);
    }

    private static SqlText createTable(DocumentNode change, ObjectQuoting quoting) {
        List<String> parts = columns(change).stream().map(LiquibaseSql::column).toList();
        return at(change, "CREATE TABLE " + table(change) + " (" + String.join(", ", parts) + ")" + quoting.comment());
    }

    private static List<SqlText> addColumn(DocumentNode change) {
        List<SqlText> statements = new ArrayList<>();
        for (DocumentNode column : columns(change)) {
            statements.add(at(column, "ALTER TABLE " + table(change) + " ADD COLUMN " + column(column)));
            LiquibaseRows.assigned(column)
                    .ifPresent(value -> statements.add(
                            at(column, "UPDATE " + table(change) + " SET " + value(column, "name") + " = " + value)));
        }
        return statements;
    }

    private static List<SqlText> dropColumn(DocumentNode change) {
        List<SqlText> statements = new ArrayList<>();
        change.value("columnName").ifPresent(name -> statements.add(alterTable(change, "DROP COLUMN " + name)));
        columns(change)
                .forEach(column -> statements.add(
                        at(column, "ALTER TABLE " + table(change) + " DROP COLUMN " + value(column, "name"))));
        return statements;
    }

    private static List<SqlText> notNull(DocumentNode change) {
        String column = value(change, "columnName");
        List<SqlText> statements = new ArrayList<>();
        change.sql("defaultNullValue")
                .map(SqlText::text)
                .filter(value -> !value.equalsIgnoreCase("null"))
                .map(value -> value.matches("-?\\d+") ? value : LiquibaseRows.quoted(value))
                .ifPresent(value -> statements.add(at(
                        change,
                        "UPDATE " + table(change) + " SET " + column + " = " + value + " WHERE " + column
                                + " IS NULL")));
        statements.add(alterTable(change, "ALTER COLUMN " + column + " SET NOT NULL"));
        return statements;
    }

    private static SqlText foreignKey(DocumentNode change) {
        String base = baseTable(change);

        String referenced = name(change, "referencedTableSchemaName", "referencedTableName");
        return at(
                change,
                "ALTER TABLE " + base + " ADD"
                        + change.value("constraintName")
                                .map(key -> " CONSTRAINT " + key)
                                .orElse("") + " FOREIGN KEY (" + value(change, "baseColumnNames") + ") REFERENCES "
                        + referenced + " (" + value(change, "referencedColumnNames") + ")"
                        + (change.is("deleteCascade") ? " ON DELETE CASCADE" : "")
                        + change.value("onDelete").map(a -> " ON DELETE " + a).orElse("")
                        + change.value("onUpdate").map(a -> " ON UPDATE " + a).orElse(""));
    }

    /** The table is required on PostgreSQL, the only database on which a guard can be disabled. */
    private static List<SqlText> switchTrigger(DocumentNode change, String action) {
        String sql = "ALTER TABLE " + table(change) + " " + action + " TRIGGER " + value(change, "triggerName");
        return change.value("tableName").isPresent() ? List.of(at(change, sql)) : List.of();
    }

    private static SqlText drop(DocumentNode change) {
        String kind = change.name().substring("drop".length());
        String attribute = Character.toLowerCase(kind.charAt(0)) + kind.substring(1) + "Name";
        return at(change, "DROP " + kind.toUpperCase(Locale.ROOT) + " " + name(change, "schemaName", attribute));
    }

    private static String column(DocumentNode column) {
        StringBuilder sql = new StringBuilder(value(column, "name"));
        column.value("type").ifPresent(type -> sql.append(' ').append(type));
        LiquibaseRows.literal(column, "defaultValue")
                .ifPresent(value -> sql.append(" DEFAULT ").append(value));
        for (DocumentNode constraint : column.children("constraints")) {
            boolean notNull = constraint.isFalse("nullable");
            sql.append(notNull ? " NOT NULL" : "");
            sql.append(constraint.is("primaryKey") ? " PRIMARY KEY" : "");
            constraint
                    .value("foreignKeyName")
                    .ifPresent(key -> sql.append(" CONSTRAINT ").append(key));
            constraint
                    .value("references")
                    .ifPresent(to -> sql.append(" REFERENCES ").append(to));
            constraint
                    .value("referencedTableName")
                    .ifPresent(to -> sql.append(" REFERENCES ").append(to));
            sql.append(constraint.is("deleteCascade") ? " ON DELETE CASCADE" : "");
        }
        return sql.toString();
    }

    static List<DocumentNode> columns(DocumentNode change) {
        List<DocumentNode> columns = new ArrayList<>(change.children("column"));
        change.children("columns").forEach(list -> columns.addAll(list.children("column")));
        return columns;
    }

    static String table(DocumentNode change) {
        return name(change, "schemaName", "tableName");
    }

    static String name(DocumentNode change, String schema, String name) {
        return change.value(schema).map(s -> identifier(s) + ".").orElse("") + identifier(value(change, name));
    }

    /** Quotes a name such as {@code shop-core}, as Liquibase does. */
    private static String identifier(String name) {
        return NEEDS_QUOTES.matcher(name).matches() ? '"' + name + '"' : name;
    }

    static String value(DocumentNode change, String attribute) {
        return change.value(attribute).orElse(String.valueOf(SqlText.HOLE));
    }

    private static Optional<List<SqlText>> all(SqlText... statements) {
        return Optional.of(List.of(statements));
    }

    static SqlText at(DocumentNode change, String sql) {
        return SqlText.builder().appendWithHoles(sql, change.start()).build();
    }
}
