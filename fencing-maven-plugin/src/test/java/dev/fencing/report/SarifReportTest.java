package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.fencing.baseline.Baseline;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SarifReportTest {

    private static final SarifReport.Options EVERYTHING = new SarifReport.Options(true, "./backend/");

    @Test
    void aFindingHasItsRuleLevelAndRegion() throws IOException {
        JsonNode sarif = sarif(Reports.of("db/V1__ä b.sql", "x\r\n😀UPDATE inventory SET quantity = 0;"));

        JsonNode run = sarif.at("/runs/0");
        JsonNode result = run.at("/results/0");
        assertThat(sarif.at("/version").asText()).isEqualTo("2.1.0");
        assertThat(run.at("/columnKind").asText()).isEqualTo("utf16CodeUnits");
        assertThat(result.at("/ruleId").asText()).isEqualTo("MissingEpochPredicate");
        assertThat(result.at("/level").asText()).isEqualTo("error");
        assertThat(run.at("/tool/driver/rules")
                        .get(result.at("/ruleIndex").asInt())
                        .at("/id")
                        .asText())
                .isEqualTo("MissingEpochPredicate");
        JsonNode location = result.at("/locations/0/physicalLocation");
        assertThat(location.at("/artifactLocation/uri").asText()).isEqualTo("db/V1__%C3%A4%20b.sql");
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

        assertThat(sarif(report).at("/runs/0/results/0/level").asText()).isEqualTo("warning");
    }

    @Test
    void aUsersTextIsNeitherALinkNorAPlaceholder() throws IOException {
        Finding finding = Reports.finding(Rule.UnusedAllowance, "a.sql", 0, "[x](y) {0}");
        Report report =
                Report.of(new CheckResult(List.of(finding), List.of()), Map.of("a.sql", "UPDATE"), Reports.coverage());

        assertThat(sarif(report).at("/runs/0/results/0/message/text").asText()).startsWith("\\[x\\](y) {{0}}");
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
    void baselinedFindingsAreLeftOutUnlessRequested() throws IOException {
        Report found = Reports.of("a.sql", "UPDATE a;");
        Report report = found.suppressing(found.toBaseline());

        JsonNode run = new JsonMapper()
                .readTree(SarifReport.of(withFailedModule(report), "1", EVERYTHING))
                .at("/runs/0");

        assertThat(sarif(report).at("/runs/0/results")).isEmpty();
        assertThat(sarif(found).at("/runs/0/results/0").has("suppressions")).isFalse();
        assertThat(run.at("/results/0/suppressions/0/kind").asText()).isEqualTo("external");
        assertThat(run.at("/results").findValuesAsText("uri")).containsExactly("backend/a.sql");
        assertThat(run.at("/invocations/0/executionSuccessful").asText()).isEqualTo("false");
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

        assertThat(run.at("/results").findValuesAsText("level")).hasSize(25_000).contains("error");
        assertThat(run.at("/invocations").toString()).contains("25000 of the 25001 findings, errors first");
        assertThat(ConsoleReport.of(report)).anyMatch(message -> message.text().contains("25000 of the 25001"));
    }

    private static BuildReport withFailedModule(Report report) {
        return new BuildReport(
                "shop",
                List.of(
                        ModuleReport.of("app", report, path -> path),
                        ModuleReport.missing("db", ModuleReport.State.FAILED, "Bad option.")));
    }

    private static void assertKeepsToTheSchema(Report report) throws IOException {
        try (InputStream text = SarifReportTest.class.getResourceAsStream("/schema/sarif-schema-2.1.0.json")) {
            Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                    .getSchema(text);
            assertThat(schema.validate(SarifReport.of(withFailedModule(report), "1", EVERYTHING), InputFormat.JSON))
                    .isEmpty();
        }
    }

    private static JsonNode sarif(Report report) throws IOException {
        return new JsonMapper().readTree(SarifReport.of(report, "1"));
    }
}
