package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.ConsoleReport;
import dev.fencing.report.HtmlReport;
import dev.fencing.report.Report;
import dev.fencing.run.migration.MigratedProject;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first check of a service with a history leads with its jobs. */
@Tag("slow")
class ConsoleOrderTest extends MigratedProject {

    private static final String JOB = """
            @org.springframework.stereotype.Service class Timer {
                org.springframework.jdbc.core.JdbcTemplate jdbc;
                @org.springframework.scheduling.annotation.Scheduled(cron = "@daily")
                public void run() { jdbc.update("DELETE FROM account"); }
            }""";

    @BeforeEach
    void declare() throws IOException {
        tables = "";
        write("src/main/java/Admin.java", """
                import dev.fencing.annotations.*;
                @FencedTable(value = "account", fence = Fence.TRANSACTION, requestsMayWrite = true)
                @org.springframework.stereotype.Service class Admin {
                    org.springframework.jdbc.core.JdbcTemplate jdbc;
                    void repair() { jdbc.update("UPDATE account SET balance = 1"); }
                }""");
    }

    @Test
    void errorsInJobsComeBeforeUnusedCodeSqlFilesAndWarnings() throws IOException {
        write("src/main/java/Timer.java", JOB);
        resource("db/migration/V1__init.sql", CREATE + "-- fencing:allow account because nothing runs yet\nSELECT 1;");
        resource("db/migration/V2__fill.sql", "UPDATE account SET balance = 0;");
        Report report = project().check();

        assertThat(console(report))
                .containsSubsequence(
                        "Timer.java:4",
                        "Admin.java:5",
                        "V2__fill.sql:1",
                        "[UnusedAllowance]",
                        "1 error in code that nothing is seen to call, and 1 error in migrations or SQL files",
                        "fix the other errors first",
                        "mvn fencing:baseline.");
        assertThat(HtmlReport.of(report, "shop")).containsSubsequence("id=\"findings\"", "id=\"tables\"");
    }

    @Test
    void noBaselineIsAdvisedForAJobOrAMissingColumn() throws IOException {
        write("src/main/java/Admin.java", JOB);
        tables = "account:-:TRANSACTION,stock";
        resource("db/migration/V1__init.sql", CREATE + "CREATE TABLE stock (sku INT);");

        assertThat(console(project().check()))
                .containsSubsequence("[UnfencedWrite]", "[EpochColumnMissing]")
                .doesNotContain("fencing:baseline");
    }

    @Test
    void aStoredCallbackIsNotCalledUnused() throws IOException {
        write("src/main/java/Admin.java", """
    import java.util.*;
    @org.springframework.stereotype.Service class Admin {
        org.springframework.jdbc.core.JdbcTemplate jdbc;
        final List<Runnable> steps = new ArrayList<>();
        Admin() { steps.add(this::repair); }
        void repair() { jdbc.update("UPDATE account SET balance = 1"); }
    }""");
        tables = "account:-:TRANSACTION";

        assertThat(console(project().check()))
                .contains("error: [UnfencedWrite]")
                .doesNotContain("fencing:baseline");
    }

    private static String console(Report report) {
        return ConsoleReport.of(report).stream()
                .map(ConsoleReport.Message::text)
                .collect(Collectors.joining("\n"));
    }
}
