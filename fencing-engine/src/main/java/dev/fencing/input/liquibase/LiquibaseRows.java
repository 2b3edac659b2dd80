package dev.fencing.input.liquibase;

import static dev.fencing.input.liquibase.LiquibaseSql.at;
import static dev.fencing.input.liquibase.LiquibaseSql.columns;
import static dev.fencing.input.liquibase.LiquibaseSql.table;
import static dev.fencing.input.liquibase.LiquibaseSql.value;

import dev.fencing.input.format.DocumentNode;
import dev.fencing.sql.SqlText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the Liquibase changes that write rows, such as {@code <update>} and {@code <delete>}, to SQL. */
final class LiquibaseRows {

    private static final Pattern PARAMETER = Pattern.compile(":name|:value|\\?");

    private LiquibaseRows() {}

    static Optional<List<SqlText>> of(DocumentNode change) {
        return switch (change.name()) {
            case "update" -> Optional.of(List.of(update(change)));
            case "delete" ->
                Optional.of(List.of(SqlText.concat(at(change, "DELETE FROM " + table(change)), where(change))));
            case "insert" -> Optional.of(List.of(insert(change)));
            case "addLookupTable" ->
                Optional.of(List.of(at(
                        change,
                        "INSERT INTO " + value(change, "newTableName") + " (" + value(change, "newColumnName")
                                + ") SELECT DISTINCT " + value(change, "existingColumnName") + " FROM "
                                + value(change, "existingTableName"))));
            case "mergeColumns" ->
                Optional.of(List.of(at(
                        change,
                        "UPDATE " + table(change) + " SET " + value(change, "finalColumnName") + " = "
                                + value(change, "column1Name") + " || " + value(change, "column2Name"))));
            default -> Optional.empty();
        };
    }

    private static SqlText update(DocumentNode change) {
        List<String> assignments = new ArrayList<>();
        for (DocumentNode column : columns(change)) {
            assignments.add(value(column, "name") + " = " + assigned(column).orElse("NULL"));
        }
        return SqlText.concat(
                at(change, "UPDATE " + table(change) + " SET " + String.join(", ", assignments)), where(change));
    }

    private static SqlText where(DocumentNode change) {
        Optional<SqlText> condition =
                change.sql("where").filter(text -> !text.text().isBlank());
        if (condition.isEmpty()) {
            return SqlText.of("");
        }
        return SqlText.builder()
                .appendAt(" WHERE ", change.start())
                .append(withParameters(change, condition.get()))
                .build();
    }

    private static SqlText insert(DocumentNode change) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (DocumentNode column : columns(change)) {
            names.add(value(column, "name"));
            values.add(assigned(column).orElse("NULL"));
        }
        return at(
                change,
                "INSERT INTO " + table(change) + " (" + String.join(", ", names) + ") VALUES ("
                        + String.join(", ", values) + ")");
    }

    /**
     * Replaces each {@code :name}, {@code :value} and {@code ?} in a change's {@code where} condition with the next
     * name or value from its {@code whereParams}.
     */
    private static SqlText withParameters(DocumentNode change, SqlText condition) {
        List<DocumentNode> parameters = change.children("whereParams").stream()
                .flatMap(list -> list.children("param").stream())
                .toList();
        Deque<String> names = new ArrayDeque<>();
        Deque<String> values = new ArrayDeque<>();
        for (DocumentNode parameter : parameters) {
            parameter.value("name").ifPresent(names::add);
            values.add(assigned(parameter).orElse("NULL"));
        }
        return condition.replace(
                PARAMETER, use -> Optional.ofNullable((use.group().equals(":name") ? names : values).poll()));
    }

    /**
     * Returns, as SQL, the value that a Liquibase {@code <column>} element assigns: {@code value="a"} gives
     * {@code 'a'}.
     */
    static Optional<String> assigned(DocumentNode column) {
        // Liquibase also writes a column whose typed value is empty.
        return literal(column, "value")
                .or(() -> Stream.of("Numeric", "Date", "Computed", "SequenceNext", "SequenceCurrent")
                        .flatMap(type -> column.sql("value" + type).stream())
                        .findFirst()
                        .map(empty -> "NULL"))
                .or(() -> Optional.of(column.text().text().strip())
                        .filter(text -> !text.isEmpty())
                        .map(LiquibaseRows::quoted));
    }

    /**
     * Returns the value of a Liquibase {@code <column>} element as SQL. Liquibase has one attribute for each type of
     * value; for the prefix {@code value}, they are {@code value}, {@code valueNumeric}, {@code valueComputed} and so
     * on.
     */
    static Optional<String> literal(DocumentNode column, String prefix) {
        return column.sql(prefix)
                .map(text -> quoted(text.text()))
                .or(() -> column.value(prefix + "Numeric"))
                .or(() -> column.value(prefix + "Boolean"))
                .or(() -> column.value(prefix + "Computed"))
                .or(() -> column.value(prefix + "Date").map(LiquibaseRows::quoted))
                .or(() -> column.value(prefix + "SequenceNext").map(name -> "nextval('" + name + "')"))
                .or(() -> column.value(prefix + "SequenceCurrent").map(name -> "currval('" + name + "')"))
                .or(() -> column.value(prefix + "BlobFile").map(name -> "'loaded'"))
                .or(() -> column.value(prefix + "ClobFile").map(name -> "'loaded'"));
    }

    static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
