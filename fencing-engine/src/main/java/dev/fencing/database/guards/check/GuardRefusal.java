package dev.fencing.database.guards.check;

import dev.fencing.database.guards.GuardScript;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A write that the guards of one database refuse, and the lines that let it pass.
 *
 * @param postgreSql whether these are PostgreSQL's guards; the other databases share one syntax
 * @param observed whether the guards only observe so far
 * @param prepared whether the write runs at a later {@code EXECUTE}
 */
public record GuardRefusal(
        String path,
        int start,
        int end,
        String kind,
        TableName table,
        Optional<StatementDigest> statement,
        RefusalReason refusal,
        Runner runner,
        boolean postgreSql,
        boolean observed,
        boolean prepared) {

    /** What runs a statement, which decides where the lines go and whether there is a transaction. */
    enum Runner {
        FLYWAY,
        FLYWAY_WITHOUT_TRANSACTION,
        LIQUIBASE,
        LIQUIBASE_WITHOUT_TRANSACTION,
        SCRIPT,
        JAVA;

        boolean isTransactional() {
            return this == FLYWAY || this == LIQUIBASE || this == JAVA;
        }

        boolean isLiquibase() {
            return this == LIQUIBASE || this == LIQUIBASE_WITHOUT_TRANSACTION;
        }
    }

    /** Combines the refusals of one statement on several databases. */
    public static Finding finding(List<GuardRefusal> same, boolean ofTest) {
        GuardRefusal first = same.get(0);
        String when = same.stream().allMatch(GuardRefusal::observed) ? ", once they enforce" : "";
        Finding finding = Finding.of(
                Rule.RefusedWrite,
                new FileRange(first.path, first.start, first.end),
                Optional.of(first.table.toString()),
                "The guards of " + first.table + " will refuse this " + first.kind + when + ".",
                Fix.of(remedy(same, ofTest)));
        return first.statement.map(finding::about).orElse(finding);
    }

    /** Returns the remedies of these refusals, all in one file. */
    public static String remedy(List<GuardRefusal> refusals, boolean ofTest) {
        List<String> lines = new ArrayList<>();
        if (ofTest && refusals.stream().anyMatch(each -> each.refusal == RefusalReason.UNMARKED)) {
            lines.add("In Spring Boot tests, setting fencing.test.allow-fixtures=true is enough.");
        }
        refusals.stream().map(GuardRefusal::remedy).distinct().sorted().forEach(lines::add);
        boolean shared =
                refusals.stream().map(GuardRefusal::postgreSql).distinct().count() > 1;
        if (shared && refusals.get(0).runner == Runner.FLYWAY) {
            lines.add("A file that these databases share cannot hold both. Put the lines into beforeEachMigrate.sql and"
                    + " afterEachMigrate.sql, in a Flyway location for each database.");
        } else if (shared && refusals.get(0).runner == Runner.SCRIPT) {
            lines.add("A file that these databases share cannot hold both: keep a copy for each.");
        }
        return String.join("\n", lines);
    }

    private String remedy() {
        return switch (refusal) {
            case UNMARKED -> marking();
            case TRUNCATE ->
                "On PostgreSQL, use DELETE instead, because nobody may truncate a guarded table, even by a cascade.\n"
                        + marking();
            case EPOCH ->
                "Leave the epoch of " + table + " unchanged, or remove the guards for the repair: see "
                        + GuardScript.PAGE + ".";
        };
    }

    private String marking() {
        // Unlike a SELECT of set_config, SET is also valid inside a DO block.
        String before = !postgreSql
                ? "SET @fencing_non_job = 1"
                : runner.isTransactional() ? "SET LOCAL fencing.non_job = 'on'" : "SET fencing.non_job = 'on'";
        Optional<String> after = postgreSql
                ? Optional.of("RESET fencing.non_job").filter(any -> !runner.isTransactional())
                : Optional.of("SET @fencing_non_job = NULL");
        String where = runner == Runner.JAVA
                ? "execute this on the same connection before the write"
                : runner.isLiquibase()
                        ? "add this to the changeSet before the write and its comments"
                        : "add this before the write and its comments";
        return "On " + (postgreSql ? "PostgreSQL" : "MySQL, MariaDB and H2") + ", " + where + ":\n    " + line(before)
                + after.map(sql ->
                                "\nand this after " + (prepared ? "its EXECUTE" : "the write") + ":\n    " + line(sql))
                        .orElse("");
    }

    /** Writes a statement in the format of the file. */
    private String line(String sql) {
        String dbms = postgreSql ? "postgresql" : "mysql,mariadb,h2";
        if (runner.isLiquibase() && path.endsWith(".xml")) {
            return "<sql dbms=\"" + dbms + "\">" + sql + "</sql>";
        } else if (runner.isLiquibase() && path.matches(".*\\.ya?ml")) {
            return "- sql: {dbms: \"" + dbms + "\", sql: \"" + sql + "\"}";
        } else if (runner.isLiquibase() && path.endsWith(".json")) {
            return "{\"sql\": {\"dbms\": \"" + dbms + "\", \"sql\": \"" + sql + "\"}}";
        }
        return sql + ";";
    }
}
