package dev.fencing.input.liquibase;

import dev.fencing.input.format.DocumentNode;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the Liquibase changes that contain SQL text, such as {@code <sql>} and {@code <createProcedure>}. The text is
 * in the changelog, or in the file that the change's {@code path} names.
 */
final class SqlChanges {

    /**
     * The Liquibase change types that contain SQL text. The empty name matches a plain string in a YAML list of
     * changes.
     */
    private static final Set<String> NAMES = Set.of(
            "",
            "sql",
            "sqlFile",
            "sqlCheck",
            "createProcedure",
            "createFunction",
            "createTrigger",
            "createPackage",
            "createPackageBody",
            "createView");

    private static final Pattern BODY_KEY = Pattern.compile("sql|selectQuery|.*(?:Body|Text)");
    private static final Pattern CREATE = Pattern.compile("(?i)\\s*+create\\s");

    private SqlChanges() {}

    static boolean containsSql(DocumentNode change) {
        return NAMES.contains(change.name());
    }

    /**
     * Returns the SQL that is written inside a change. In YAML, its key depends on the change type: {@code sql},
     * {@code selectQuery}, {@code procedureBody} and so on.
     */
    static SqlText body(DocumentNode change) {
        List<SqlText> parts = new ArrayList<>(List.of(change.text()));
        change.attributes().forEach((key, value) -> {
            if (BODY_KEY.matcher(key).matches()) {
                parts.add(value);
            }
        });
        change.children().stream()
                .filter(child ->
                        child.name().isEmpty() || BODY_KEY.matcher(child.name()).matches())
                .forEach(child -> parts.add(body(child)));
        return parts.stream()
                .filter(part -> !part.text().isBlank())
                .reduce((first, next) -> SqlText.builder()
                        .append(first)
                        .appendAt("\n;", next.sourceOffset(0))
                        .append(next)
                        .build())
                .orElse(change.text());
    }

    /**
     * Returns the complete SQL statement of a Liquibase change. That is its body, except for a {@code createView} whose
     * body is only a {@code SELECT}: {@code CREATE OR REPLACE VIEW … AS} is then prepended.
     */
    static SqlText statement(DocumentNode change, SqlText body) {
        if (!change.name().equals("createView")
                || change.is("fullDefinition")
                || CREATE.matcher(body.text()).lookingAt()) {
            return body;
        }
        int start = change.value("path").isPresent() ? 0 : change.start();
        return SqlText.builder()
                .appendAt(
                        "CREATE OR REPLACE VIEW " + LiquibaseSql.name(change, "schemaName", "viewName") + " AS ", start)
                .append(body)
                .build();
    }
}
