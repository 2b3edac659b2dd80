package dev.fencing.database.migrations;

import dev.fencing.input.file.MigrationStep;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The shared counters that the existing migrations do not create. Each starts above every stored epoch.
 *
 * @param sql statements that scan whole tables without locking their rows, and so must run before any table is locked
 */
public record CounterChanges(String sql, List<String> created) {

    /** Room for the claims of workers that do not use the counter yet. */
    private static final int HEADROOM = 1_000_000;

    /** On MySQL, a subquery of any statement other than SELECT would lock each row that it reads. */
    private static final String ON_MYSQL = """
            SELECT %2$s INTO @fencing_newest;
            UPDATE %1$s SET epoch = GREATEST(epoch, @fencing_newest) + %3$s;
            """;

    private static final String TABLE = """
            CREATE TABLE IF NOT EXISTS %1$s (id INT DEFAULT 1 PRIMARY KEY, epoch BIGINT NOT NULL);
            INSERT INTO %1$s (epoch) SELECT 0 FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM %1$s);
            """;

    /** @param stored a query for the greatest epoch of each table */
    static CounterChanges of(
            String dialect, List<String> counters, List<String> stored, List<List<MigrationStep>> histories) {
        List<String> missing =
                counters.stream().filter(name -> !isCreated(name, histories)).toList();
        String newest = stored.stream()
                .map(query -> ",\n    (" + query + ")")
                .collect(Collectors.joining("", "GREATEST(0", ")"));
        String create = dialect.equals("postgresql") ? "CREATE SEQUENCE IF NOT EXISTS %s CACHE 1 NO CYCLE;\n" : TABLE;
        return new CounterChanges(
                missing.stream()
                        .map(name -> "\n-- The shared counter starts above every stored epoch. Never set it back.\n"
                                + create.formatted(name) + raise(dialect, name, newest))
                        .collect(Collectors.joining()),
                missing);
    }

    /** Returns the statements that move a counter above the value of an expression. */
    public static String raise(String dialect, String counter, String newest) {
        String statements = switch (dialect) {
            case "postgresql" -> "SELECT setval('%1$s', GREATEST(%2$s, nextval('%1$s')) + %3$s);\n";
            case "mysql", "mariadb" -> ON_MYSQL;
            case "h2" -> "UPDATE %1$s SET epoch = GREATEST(epoch, %2$s) + %3$s;\n";
            default -> throw new IllegalArgumentException(dialect);
        };
        return statements.formatted(counter, newest, HEADROOM);
    }

    /** Returns the query for the greatest epoch in a table. */
    public static String newest(String table, String column) {
        return "SELECT COALESCE(MAX(" + column + "), 0) FROM " + table;
    }

    /** Whether a migration creates a sequence or table with this name, in any schema. */
    public static boolean isCreated(String counter, List<List<MigrationStep>> histories) {
        String name = TableName.parse(counter).orElseThrow().name();
        Pattern create = Pattern.compile(
                "(?im)^(?:(?!--).)*?\\bCREATE\\s+(?:SEQUENCE|TABLE)\\s+(?:IF\\s+NOT\\s+EXISTS\\s+)?(?:[^\\s.]++\\.)?[\"`]?"
                        + Pattern.quote(name) + "(?![\\w.])");
        return MigrationStep.textsOf(histories)
                .anyMatch(text -> create.matcher(text.text().text()).find());
    }
}
