package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.HtmlReport;
import dev.fencing.report.Report;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A statement in a mapper file that writes a table without an epoch column is judged by the paths to its method. */
final class MapperCallersTest {

    private static final String UNFENCED =
            "This call writes the fenced table parcel in a scheduled job that has no lease";

    @TempDir
    Path folder;

    @BeforeEach
    void writeTheSources() throws IOException {
        write("dao/java/Parcels.java", "interface Parcels { int close(); void unused(); }");
        write("dao/resources/Parcels.xml", """
                <mapper namespace="Parcels">
                  <update id="close">UPDATE parcel SET open = false</update>
                  <delete id="unused">DELETE FROM parcel</delete>
                </mapper>
                """);
        write("jobs/java/Jobs.java", """
                import dev.fencing.annotations.*;
                class Jobs {
                    Parcels parcels;
                    org.apache.ibatis.session.SqlSession session;
                    @FencedJob(value = "close", transactions = FencedJob.Transactions.ONE) void fenced() { parcels.close(); }
                    @NonJobWriter(tables = "parcel", reason = "the form") void edit() { parcels.close(); }
                    @Scheduled void nightly() { parcels.close(); }
                    @Scheduled void byId() { session.delete("Parcels.unused"); }
                }
                """);
    }

    @Test
    void onlyTheUnfencedCallersAreReported() {
        assertUnfencedCallers(config().withMigrations("dao", "jobs").check());
    }

    @Test
    void theCallersInALaterModuleAreChecked() {
        for (Role role : Role.values()) {
            BuildRun run = BuildRun.of(
                    List.of(
                            new ModuleConfig(
                                    "dao", config().withMigrations("dao").build(), "", Set.of(), Set.of(), role),
                            new ModuleConfig(
                                    "jobs",
                                    config().withMigrations("jobs").build(),
                                    "",
                                    Set.of("dao"),
                                    Set.of(),
                                    Role.CHECKED)),
                    line -> {});

            assertUnfencedCallers(run.report("jobs"));
            assertThat(role != Role.CHECKED || run.report("dao").findings().isEmpty())
                    .isTrue();
        }
    }

    @Test
    void theHtmlReportListsTheEntryPointsWithTheUnfencedOnesFirst() {
        String page = HtmlReport.of(config().withMigrations("dao", "jobs").check(), "depot");

        assertThat(page.substring(page.indexOf("<h2 id=\"entry-points\">"), page.indexOf("<h2 id=\"writes\">")))
                .containsSubsequence(
                        "<code>parcel</code>",
                        "4 entry points",
                        ">unfenced<",
                        "Jobs.nightly",
                        "scheduled job",
                        "Jobs.java:7",
                        ">not a job<",
                        "Jobs.edit",
                        ">fenced<",
                        "Jobs.fenced");
    }

    private static void assertUnfencedCallers(Report report) {
        assertThat(report.findings())
                .extracting(each -> each.finding().message())
                .containsExactly(UNFENCED + ": Jobs.nightly -> Parcels.close.", UNFENCED + ".");
    }

    private TestConfig config() {
        return TestConfig.in(folder).withTables("parcel:-:TRANSACTION", "");
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
