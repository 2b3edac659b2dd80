package dev.fencing.input.liquibase;

import dev.fencing.input.format.DocumentNode;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import java.util.regex.Pattern;

/**
 * Applies Liquibase's {@code modifySql}, which edits the SQL of a changeSet before it runs, for example by appending
 * text.
 */
final class ModifySql {

    private ModifySql() {}

    /**
     * Applies the operations of a {@code modifySql} element, such as {@code append}, to each statement in
     * {@code source}.
     *
     * @throws IllegalArgumentException for an unknown operation or an invalid pattern
     */
    static SqlSource apply(DocumentNode modify, SqlSource source) {
        SqlText text = source.text();
        SqlText.Builder modified = SqlText.builder();
        int from = 0;
        for (ScriptStatement statement : ScriptStatements.split(text, source.dialect())) {
            int start = Math.max(from, statement.tokens().start());
            int end = Math.max(start, statement.tokens().end());
            SqlText sql = text.slice(start, end);
            SqlText written = sql.withPlaceholders();
            for (DocumentNode operation : modify.children()) {
                sql = operate(operation, sql);
                written = operate(operation.map(SqlText::withPlaceholders), written);
            }
            modified.append(text.slice(from, start)).append(sql.writtenAs(written.text()));
            from = end;
        }
        return new SqlSource(
                source.path(), modified.append(text.slice(from, text.length())).build(), source.dialect());
    }

    private static SqlText operate(DocumentNode operation, SqlText sql) {
        return switch (operation.name()) {
            case "prepend" ->
                SqlText.builder()
                        .appendAt(raw(operation, "value"), sql.sourceOffset(0))
                        .append(sql)
                        .build();
            case "append", "appendIfNotPresent" ->
                SqlText.builder()
                        .append(sql)
                        .appendAt(raw(operation, "value"), sql.sourceOffset(Math.max(0, sql.length() - 1)))
                        .build();
            case "replace" ->
                sql.replace(Pattern.compile(raw(operation, "replace"), Pattern.LITERAL), raw(operation, "with"));
            case "regExpReplace" -> {
                String replaced = sql.text().replaceAll(raw(operation, "replace"), raw(operation, "with"));
                yield replaced.equals(sql.text())
                        ? sql
                        : SqlText.builder()
                                .appendWithHoles(replaced, sql.sourceOffset(0))
                                .build();
            }
            case "dbms", "context", "contextFilter", "labels", "applyToRollback" -> sql;
            default -> throw new IllegalArgumentException("the operation " + operation.name() + " is unknown");
        };
    }

    private static String raw(DocumentNode operation, String name) {
        return operation.sql(name).map(SqlText::text).orElse("");
    }
}
