package dev.fencing.run.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.report.ConsoleReport;
import dev.fencing.report.HtmlReport;
import dev.fencing.report.Report;
import dev.fencing.report.SarifReport;
import dev.fencing.report.WriteStatus;
import dev.fencing.run.check.CheckedFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FindingOptionsTest extends CheckedFolder {

    @Test
    void aSeverityDecidesWhetherTheBuildFails() throws IOException {
        write("db/a.sql", STALE + "-- fencing:allow inventory because it once was needed\n" + FENCED);

        Report lowered = severities("MissingEpochPredicate:warning").check();
        Report raised =
                severities("MissingEpochPredicate:off", "UnusedAllowance=ERROR").check();

        assertThat(lowered.warnings()).isEqualTo(2);
        assertThat(FailOn.ERROR.fails(lowered)).isFalse();
        assertThat(FailOn.ERROR.verdict(raised)).isEqualTo("1 error (1 UnusedAllowance)");
        assertThat(raised.writes()).isEqualTo(Map.of(WriteStatus.FENCED, 1L, WriteStatus.UNVERIFIED, 1L));
        assertListed(raised, "Rule MissingEpochPredicate is set to off.");
    }

    @ParameterizedTest
    @CsvSource({
        "UnfencedWirte:off, the closest is UnfencedWrite",
        "Other:off, unknown rule",
        "UnfencedWrite:info, unknown severity",
        "UnfencedWrite, malformed entry"
    })
    void aBadSeverityIsAnError(String entry, String message) {
        assertThatThrownBy(() -> severities(entry))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"**/data.sql", "db/seed", "db/seed/", "./db/*/*.sql", "db\\seed\\**"})
    void anExcludedFileIsListedAndNotCounted(String pattern) throws IOException {
        write("db/seed/data.sql", STALE);
        write("db/seeds.sql", STALE);

        Report report = excludes(pattern).check();

        assertThat(findings(excludes(pattern))).containsExactly("db/seeds.sql:1:1 MissingEpochPredicate");
        assertThat(report.coverage().scanned()).isEqualTo("1 SQL script");
        assertListed(report, ": db/seed/data.sql.");
    }

    @Test
    void excludedFilesStillDeclareTablesAndViews() throws IOException {
        write("db/Stock.java", "@dev.fencing.annotations.FencedTable(\"inventory\") class Stock {}");
        write("db/V1__view.sql", "CREATE VIEW stock AS SELECT * FROM inventory;\n" + STALE);
        write("db/V2__clear.sql", "DELETE FROM stock;");

        assertThat(findings(excludes("**/V1*", "**/*.java").withTables("", "")))
                .containsExactly("db/V2__clear.sql:1:1 MissingEpochPredicate");
    }

    @Test
    void anExcludedJavaFileStillServesItsCallers() throws IOException {
        write("db/generated/Queries.java", """
            class Queries {
                static String clear(String table) { return "DELETE FROM " + table; }
                void own(java.sql.Statement s) throws Exception { s.executeUpdate("DELETE FROM inventory"); }
            }
            """);
        write("db/Job.java", """
            class Job {
                void run(java.sql.Statement s) throws Exception { s.executeUpdate(Queries.clear("inventory")); }
                void other(java.sql.Statement s) throws Exception { s.executeUpdate(Queries.clear("log")); }
            }
            """);

        assertThat(findings(excludes("db/generated")))
                .isNotEmpty()
                .allMatch(finding -> finding.startsWith("db/Job.java:2:"))
                .isEqualTo(findings(config()).stream()
                        .filter(finding -> finding.startsWith("db/Job.java"))
                        .toList());
    }

    @Test
    void anExcludedJavaFileIsNotEvaluated() throws IOException {
        String body = " { void run(java.sql.Statement s) throws Exception { s.execute(\"DELETE FROM inventory\"); } }";
        write("db/Checked.java", "class Checked" + body);
        write("db/Skipped.java", "class Skipped" + body);
        Path statistics = folder.resolve("statistics.tsv");

        System.setProperty("fencing.statistics", statistics.toString());
        try {
            excludes("db/Skipped.java").check();
        } finally {
            System.clearProperty("fencing.statistics");
        }

        assertThat(statistics).content().contains("Checked.run").doesNotContain("Skipped");
    }

    @Test
    void progressNamesTheCurrentFile() throws InterruptedException {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        try (Progress progress = new Progress(lines::add, Duration.ofMillis(5))) {
            progress.counting("script", 7).accept("db/a.sql");
            lines.clear();
            // This line may have been composed before the update.
            assertThat(lines.poll(1, TimeUnit.MINUTES)).startsWith("Still running after ");
            assertThat(lines.poll(1, TimeUnit.MINUTES)).endsWith(" s: checking script 1 of 7 (db/a.sql)");
        }
    }

    private static void assertListed(Report report, String text) {
        assertThat(List.of(
                        ConsoleReport.of(report).toString(),
                        HtmlReport.of(report, "shop"),
                        SarifReport.of(report, "1")))
                .allSatisfy(output -> assertThat(output).contains(text));
    }
}
