package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.fencing.baseline.Baseline;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.sqlrules.allowance.AssumptionOffer;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class SarifReportTest {

    private static final SarifReport.Options EVERYTHING = new SarifReport.Options(true, "./backend/");

    @Test
    void aFindingHasItsRuleLevelAndRegion() throws IOException {
        JsonNode sarif = sarif(Reports.of("db/V1__ä b.sql", "x\r\n😀UPDATE inventory SET quantity = 0;"));

        JsonNode run = sarif.at("/runs/0");
        JsonNode result = run.at("/results/0");
        assertThat(sarif.at("/version").asString()).isEqualTo("2.1.0");
        assertThat(run.at("/columnKind").asString()).isEqualTo("utf16CodeUnits");
        assertThat(result.at("/ruleId").asString()).isEqualTo("MissingEpochPredicate");
        assertThat(result.at("/level").asString()).isEqualTo("error");
        assertThat(run.at("/tool/driver/rules")
                        .get(result.at("/ruleIndex").asInt())
                        .at("/id")
                        .asString())
                .isEqualTo("MissingEpochPredicate");
        JsonNode location = result.at("/locations/0/physicalLocation");
        assertThat(location.at("/artifactLocation/uri").asString()).isEqualTo("db/V1__%C3%A4%20b.sql");
        assertThat(location.at("/region/startLine").asInt()).isEqualTo(2);
        assertThat(location.at("/region/startColumn").asInt()).isEqualTo(3);
        assertThat(location.at("/region/endColumn").asInt()).isEqualTo(9);
        assertThat(result.at("/partialFingerprints").has(SarifReport.FINGERPRINT))
                .isTrue();
    }

    @Test
    void aReportWithoutFindingsHasNoResultsAndAllRules() throws IOException {
        JsonNode run = sarif(Reports.of("a.sql", "SELECT 1")).at("/runs/0");

        assertThat(run.at("/results").isArray()).isTrue();
        assertThat(run.at("/results")).isEmpty();
        assertThat(run.at("/tool/driver/rules")).hasSize(Rule.values().length);
    }

    @Test
    void aWarningHasAnExplicitLevel() throws IOException {
        Finding finding = Reports.finding(Rule.UnusedAllowance, "a.sql", 0, "unused");
        Report report =
                Report.of(new CheckResult(List.of(finding), List.of()), Map.of("a.sql", "UPDATE"), Reports.coverage());

        assertThat(sarif(report).at("/runs/0/results/0/level").asString()).isEqualTo("warning");
    }

    @Test
    void aUsersTextIsNeitherALinkNorAPlaceholder() throws IOException {
        Finding finding = Reports.finding(Rule.UnusedAllowance, "a.sql", 0, "[x](y) {0}");
        Report report =
                Report.of(new CheckResult(List.of(finding), List.of()), Map.of("a.sql", "UPDATE"), Reports.coverage());

        assertThat(sarif(report).at("/runs/0/results/0/message/text").asString())
                .startsWith("\\[x\\](y) {{0}}");
    }

    @Test
    void aReportConformsToTheSchema() throws IOException {
        Report report = Reports.of(Map.of("a.sql", "UPDATE a;\nUPDATE a;\n\tUPDATE \u0000 \uD800", "b.sql", ""));
        Baseline first = Reports.of("a.sql", "UPDATE a;").toBaseline();

        assertKeepsToTheSchema(report);
        assertKeepsToTheSchema(report.suppressing(first));
        assertKeepsToTheSchema(Reports.of("a.sql", ""));
    }

    @Test
    void everyKindOfResultConformsToTheSchema() throws IOException {
        List<FindingRow> rows = new ArrayList<>();
        for (Rule rule : Rule.values()) {
            for (Severity severity : Severity.values()) {
                rows.add(withEveryPart(rule, severity, false));
            }
            rows.add(withEveryPart(rule, Severity.ERROR, true));
        }
        WriteGroup assumed = new WriteGroup(
                "inventory",
                "A.java",
                WriteStatus.ASSUMED,
                1,
                List.of(new WriteGroup.Example(3, "UPDATE", "", "Assumed.")));
        ModuleReport module = new ModuleReport(
                "app",
                ModuleReport.State.CHECKED,
                "",
                rows,
                List.of(assumed),
                List.of(),
                List.of(),
                List.of("inventory"),
                Set.of(),
                List.of(),
                List.of("A rule is off."),
                List.of(),
                List.of());
        ModuleReport failed = ModuleReport.missing("db", ModuleReport.State.FAILED, "Bad option.");

        String sarif = SarifReport.of(new BuildReport("shop", List.of(module, failed)), "1", EVERYTHING);

        assertKeepsToTheSchema(sarif);
        JsonNode run = new JsonMapper().readTree(sarif).at("/runs/0");
        assertThat(run.at("/invocations/0/toolExecutionNotifications")).hasSize(3);
        assertThat(run.findValues("suppressions")).hasSize(Rule.values().length);
        assertThat(run.at("/results")).hasSize(4 * Rule.values().length).allSatisfy(result -> {
            assertThat(result.at("/codeFlows")).hasSize(2);
            assertThat(result.at("/relatedLocations")).hasSize(2);
            assertThat(result.at("/properties/assumptions").toString())
                    .isEqualTo("[{\"line\":4,\"premise\":\"SAME_JOB\",\"uri\":\"backend/A.java\"}]");
        });
    }

    @Test
    void baselinedFindingsAreLeftOutUnlessRequested() throws IOException {
        Report found = Reports.of("a.sql", "UPDATE a;");
        Report report = found.suppressing(found.toBaseline());

        JsonNode run = new JsonMapper()
                .readTree(SarifReport.of(withFailedModule(report), "1", EVERYTHING))
                .at("/runs/0");

        assertThat(sarif(report).at("/runs/0/results")).isEmpty();
        assertThat(sarif(found).at("/runs/0/results/0").has("suppressions")).isFalse();
        assertThat(run.at("/results/0/suppressions/0/kind").asString()).isEqualTo("external");
        assertThat(run.at("/results").findValuesAsString("uri")).containsExactly("backend/a.sql");
        assertThat(run.at("/invocations/0/executionSuccessful").asString()).isEqualTo("false");
    }

    @Test
    void truncationKeepsErrorsAndSaysSo() throws IOException {
        List<Finding> findings = new ArrayList<>();
        IntStream.range(0, 25_001)
                .forEach(i -> findings.add(Reports.finding(
                        i < 25_000 ? Rule.UnusedAllowance : Rule.UnfencedWrite, "a.sql", i * 8, "message")));
        Report report = Report.of(
                new CheckResult(findings, List.of()), Map.of("a.sql", "UPDATE;\n".repeat(25_001)), Reports.coverage());

        JsonNode run = sarif(report).at("/runs/0");

        assertThat(run.at("/results").findValuesAsString("level"))
                .hasSize(25_000)
                .contains("error");
        assertThat(run.at("/invocations").toString()).contains("25000 of the 25001 findings, errors first");
        assertThat(ConsoleReport.of(report)).anyMatch(message -> message.text().contains("25000 of the 25001"));
    }

    private static FindingRow withEveryPart(Rule rule, Severity severity, boolean baselined) {
        List<CallChain.Call> calls =
                List.of(new CallChain.Call("Job.run", "Job.java", 7), new CallChain.Call("Compiled.save", "", 0));
        List<CallChain> chains = List.of(new CallChain(calls, false), new CallChain(calls, true));
        List<AssumptionOffer> offers = List.of(
                new AssumptionOffer("SAME_JOB", "A.java", 4, "one fact", ""),
                new AssumptionOffer("SAME_JOB", "A.java", 4, "another", ""));
        String path = severity + "/" + baselined + "/A.java";
        return new FindingRow(
                path,
                1,
                1,
                1,
                7,
                rule,
                severity,
                baselined,
                "inventory",
                "message",
                "fix",
                "",
                "new",
                "old",
                chains,
                calls,
                offers,
                List.of());
    }

    private static BuildReport withFailedModule(Report report) {
        return new BuildReport(
                "shop",
                List.of(
                        ModuleReport.of("app", report, path -> path),
                        ModuleReport.missing("db", ModuleReport.State.FAILED, "Bad option.")));
    }

    private static void assertKeepsToTheSchema(Report report) throws IOException {
        assertKeepsToTheSchema(SarifReport.of(withFailedModule(report), "1", EVERYTHING));
    }

    private static void assertKeepsToTheSchema(String sarif) throws IOException {
        try (InputStream text = SarifReportTest.class.getResourceAsStream("/schema/sarif-schema-2.1.0.json")) {
            Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                    .getSchema(text);
            assertThat(schema.validate(sarif, InputFormat.JSON)).isEmpty();
        }
    }

    private static JsonNode sarif(Report report) throws IOException {
        return new JsonMapper().readTree(SarifReport.of(report, "1"));
    }
}
