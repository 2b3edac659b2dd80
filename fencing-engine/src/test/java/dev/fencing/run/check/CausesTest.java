package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.report.HtmlReport;
import dev.fencing.report.Report;
import dev.fencing.report.ReportedFinding;
import dev.fencing.report.SarifReport;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Paths that one change settles share a finding, which has all of them as its evidence. */
final class CausesTest extends CheckedFolder {

    private static final String WRITER = "@NonJobWriter(tables = \"parcel\", reason = \"the web UI\")";

    @Test
    void aFewJobsHaveAFindingEachAndManyShareOne() throws IOException {
        store("");
        callers(10, "@Scheduled void run() { store.close(); }");
        assertThat(found()).hasSize(10).allMatch(each -> each.path().startsWith("src/Caller"));

        callers(12, "@Scheduled void run() { store.close(); }");
        assertThat(found()).singleElement().satisfies(finding -> {
            assertThat(finding.path()).isEqualTo("src/Store.java");
            assertThat(finding.message()).contains("12 entry points");
            assertThat(finding.remedy().orElseThrow()).contains("Caller0.run, ", "and 2 more");
        });
    }

    @Test
    void manyRequestsDoNotHideAJob() throws IOException {
        store("");
        callers(12, "@PostMapping void edit() { store.close(); }");
        bean("Nightly", "Store store; @Scheduled void run() { store.close(); }");

        assertThat(found()).extracting(Finding::path).containsExactly("src/Nightly.java", "src/Store.java");
    }

    @Test
    void manyUnknownEntryPointsShareAWarningUnlessTheySuppressIt() throws IOException {
        store(WRITER);
        callers(12, "@MinuteTimer void tick() { store.close(); }");
        assertThat(found()).extracting(Finding::rule).containsExactly(Rule.UnknownEntryPoint);

        callers(12, "@SuppressWarnings(\"UnknownEntryPoint\") @MinuteTimer void tick() { store.close(); }");
        assertThat(found()).isEmpty();
    }

    @Test
    void theCallThatLeavesTheThreadIsReportedOnceAndItsFixWorks() throws IOException {
        store(WRITER);
        bean("Mail", "Store store; Executor pool; void send() { pool.execute(() -> store.close()); }");
        callers(12, "Mail mail; @Scheduled void run() { mail.send(); }");
        assertThat(found()).singleElement().satisfies(finding -> {
            assertThat(finding.message()).contains("pool.execute() in Mail.send", "12 entry points");
            assertThat(finding.remedy().orElseThrow())
                    .contains("Give a lease to each of these jobs: Caller0.run", "and 2 more", "CurrentJob.carry(task)")
                    .doesNotContain("@NonJobWriter(");
        });

        bean("Mail", "Task task; Executor pool; void send() { pool.execute(() -> task.close()); }");
        for (String annotation : List.of(
                "@FencedJob(value = \"mail\", transactions = FencedJob.Transactions.ONE)",
                WRITER.replace(")", ", background = true)"))) {
            bean("Task", "Store store; " + annotation + " public void close() { store.close(); }");
            assertThat(found()).isEmpty();
        }
    }

    @Test
    void aGenericHelperIsReportedOnceForManyObjectsOfUnknownClass() throws IOException {
        write("src/Parcel.java", "import jakarta.persistence.*; @Entity class Parcel { @Id long id; }");
        String merge = "jakarta.persistence.EntityManager em; %s public <T> T merge(T row) { return em.merge(row); }";
        bean("Store", merge.formatted(""));
        callers(4, "java.util.List<Object> rows; @Scheduled void run() { store.merge(rows.get(0)); }");
        bean("Nightly", "Store store; @Scheduled void run() { store.merge(new Parcel()); }");
        assertThat(found()).extracting(Finding::path).containsExactly("src/Nightly.java", "src/Store.java");
        assertThat(found().get(1).remedy().orElseThrow()).contains("Give a lease to each of these jobs");

        bean("Store", merge.formatted("@SuppressWarnings(\"UnverifiableWrite\")"));
        assertThat(found()).extracting(Finding::path).containsExactly("src/Nightly.java");
    }

    @Test
    void aWriterIsSuggestedOnlyForABeanThatStartsNoJob() throws IOException {
        write(
                "src/Store.java",
                "class Store { org.springframework.jdbc.core.JdbcTemplate t; void close() { t.update(\"DELETE FROM parcel\"); } }");
        bean("Desk", "Store store; @PostMapping public void edit() { store.close(); }");
        assertThat(remedies(parcels())).singleElement().asString().startsWith("Annotate Desk.edit with @NonJobWriter");

        bean("Nightly", "@FencedJob(value = \"a\", transactions = FencedJob.Transactions.ONE) public void run() {}");
        bean("Desk", "Store store; Nightly job; @PostMapping public void edit() { store.close(); job.run(); }");
        assertThat(remedies(parcels()))
                .singleElement()
                .asString()
                .startsWith("Move the write to a public method of another bean");
    }

    @Test
    void aLongChainIsShortInTheMessageAndWholeInTheReports() throws IOException {
        store("");
        bean(
                "Nightly",
                "Store store; @Scheduled void run() { m0(); } void m9() { store.close(); }"
                        + IntStream.range(0, 9)
                                .mapToObj(i -> "\nvoid m" + i + "() { m" + (i + 1) + "(); }")
                                .collect(Collectors.joining()));
        Report report = parcels().check();

        assertThat(report.findings().get(0).finding().message())
                .contains(
                        "Nightly.run -> Nightly.m0 -> Nightly.m1 -> (6 more) -> Nightly.m8 -> Nightly.m9 -> Store.close.");
        JsonNode steps = new JsonMapper()
                .readTree(SarifReport.of(report, "1"))
                .at("/runs/0/results/0/codeFlows/0/threadFlows/0/locations");
        assertThat(steps).hasSize(12);
        assertThat(steps.at("/5/location/physicalLocation/region/startLine").asInt())
                .isEqualTo(6);
        assertThat(steps.at("/11/location/physicalLocation/artifactLocation/uri")
                        .asString())
                .isEqualTo("src/Store.java");
        assertThat(HtmlReport.of(report, "depot")).contains("<code>Nightly.m4</code>", "src/Nightly.java:6");
    }

    private void store(String annotation) throws IOException {
        bean(
                "Store",
                "JdbcTemplate jdbc; " + annotation + " public void close() { jdbc.update(\"DELETE FROM parcel\"); }");
    }

    private void callers(int count, String members) throws IOException {
        for (int i = 0; i < count; i++) {
            bean("Caller" + i, "Store store; " + members);
        }
    }

    private void bean(String name, String members) throws IOException {
        write(
                "src/" + name + ".java",
                "import dev.fencing.annotations.*; import java.util.concurrent.Executor;"
                        + " import org.springframework.jdbc.core.JdbcTemplate; @Service class " + name + " { " + members
                        + " }");
    }

    private List<Finding> found() {
        return parcels().check().findings().stream()
                .map(ReportedFinding::finding)
                .toList();
    }

    private TestConfig parcels() {
        return sources().withTables("parcel:-:TRANSACTION", "");
    }
}
