package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class BuildReportTest {

    private final Report shared = Reports.of("db/a.sql", "UPDATE a;\nUPDATE a;");

    @Test
    void aFileThatTwoModulesReadCountsOnceWithItsWorstResult() {
        List<ModuleReport> modules =
                new ArrayList<>(List.of(module(shared.suppressing(shared.toBaseline())), module(shared)));
        for (int order = 0; order < 2; order++) {
            BuildReport build = new BuildReport("shop", modules);

            assertThat(build.summary()).isEqualTo("2 errors");
            assertThat(build.writes())
                    .extracting(group -> group.count() + " " + group.status())
                    .containsExactly("2 VIOLATING");
            Collections.reverse(modules);
        }
    }

    @Test
    void everyFormatNamesAModuleThatWasNotChecked() {
        BuildReport build = new BuildReport(
                "shop",
                List.of(
                        module(Reports.of("a.sql", "")),
                        ModuleReport.missing("billing", ModuleReport.State.NOT_CHECKED, "Skipped.")));

        assertThat(HtmlReport.of(build))
                .contains("class=\"warning\">incomplete, 1 module not checked; no findings so far", "billing");
        assertThat(SarifReport.of(build, "1", SarifReport.Options.DEFAULT)).contains("Module billing was not checked.");
        assertThat(JUnitReport.of(build)).contains("name=\"billing\"><skipped");
    }

    @Test
    void aResultSurvivesConversionFromAnotherClass() {
        assertThat(ModuleReport.from(new JsonMapper().valueToTree(module(shared))))
                .isEqualTo(module(shared));
    }

    private static ModuleReport module(Report report) {
        return ModuleReport.of("app", report, path -> path);
    }
}
