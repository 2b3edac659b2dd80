package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HtmlReportTest {

    @Test
    void everyWriteIsListedUnderItsTable() {
        String page = HtmlReport.of(Reports.of("a.sql", "UPDATE inventory SET quantity = 0;"), "shop");

        assertThat(page)
                .contains("<title>Fencing report: shop</title>", "<code>inventory</code>", "data-status=\"violating\"")
                .contains("a.sql:1:1", "UPDATE inventory SET quantity &#x3D; 0;");
    }

    @Test
    void aDeclaredTableThatNothingWritesIsOnThePage() {
        assertThat(HtmlReport.of(Reports.of("a.sql", ""), "shop")).contains("No writes found.");
    }

    @Test
    void nothingFromAFileBecomesMarkup() {
        Report report = Reports.of("<b>.sql", "UPDATE '</pre><script>alert(1)</script>\" onload='x");

        assertThat(HtmlReport.of(report, "<i>shop</i>")).doesNotContain("<script>alert", "<b>.sql", "<i>", "\" onload");
    }

    @Test
    void aBaselinedBuildShowsNothingInRed() {
        Report report = Reports.of("a.sql", "UPDATE a;\n".repeat(26));

        assertThat(HtmlReport.of(report.suppressing(report.toBaseline()), "shop"))
                .contains("<b>26</b> baselined", "<b>0</b> violating")
                .doesNotContain("violating\"", "error\"");
    }

    @Test
    void aSeedFileNeitherInflatesThePageNorHidesOtherFiles() {
        String page =
                HtmlReport.of(Reports.of(Map.of("data.sql", "UPDATE a;\n".repeat(5_000), "z.sql", "UPDATE z")), "shop");

        assertThat(page)
                .hasSizeLessThan(100_000)
                .contains("<b>5001</b> violating", "Showing 50 of 5000 findings.", "z.sql:1:1");
    }

    @Test
    void theDiagramAccountsForEveryWriter() {
        Map<String, String> files = IntStream.range(10, 30)
                .boxed()
                .collect(Collectors.toMap(i -> "m" + i + "/db/data.sql", i -> "UPDATE a"));

        TableOverview table = TableOverview.of(
                0, "inventory", false, BuildReport.of(Reports.of(files), "shop").writes());

        assertThat(table.arrows())
                .extracting(TableOverview.Arrow::label)
                .hasSize(8)
                .startsWith("m10: data.sql")
                .endsWith("13 more files");
        assertThat(table.arrows().stream().mapToInt(TableOverview.Arrow::count).sum())
                .isEqualTo(20);
    }

    @Test
    void anExcerptStartsWithItsStatement() {
        String source = "class A {\n  boolean f() {\n    return jdbc.update(SQL,\n        e) == 1; }\n}";

        assertThat(Excerpt.of("A.java", Lines.of(source), source.indexOf("e) ==")))
                .isEqualTo("return jdbc.update(SQL,\n    e) == 1; }");
    }
}
