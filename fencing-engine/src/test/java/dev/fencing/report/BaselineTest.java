package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineFile;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BaselineTest {

    private static final String OLD = "UPDATE inventory\n   SET quantity = 0;\n";

    @Test
    void anOldFindingStaysSuppressedWhenItMoves() {
        Baseline baseline = Reports.of("a.sql", OLD).toBaseline();

        Report report = Reports.of("a.sql", "-- moved\r\n\r\n  UPDATE inventory SET\tquantity = 0;")
                .suppressing(baseline);

        assertThat(report.findings()).isEmpty();
        assertThat(report.baselined()).hasSize(1);
        assertThat(report.stale()).isEmpty();
    }

    @Test
    void aNewViolationIsNotSuppressedInPlaceOfAnOldOne() {
        Baseline baseline = Reports.of("a.sql", OLD).toBaseline();

        Report report =
                Reports.of("a.sql", "UPDATE inventory\n   SET quantity = 1;\n").suppressing(baseline);

        assertThat(report.findings()).hasSize(1);
        assertThat(report.stale()).hasSize(1);
    }

    @Test
    void aSecondEqualViolationIsNotSuppressed() {
        Baseline baseline = Reports.of("a.sql", OLD).toBaseline();

        Report report = Reports.of("a.sql", OLD + OLD).suppressing(baseline);

        assertThat(report.baselined()).hasSize(1);
        assertThat(report.findings()).hasSize(1);
    }

    @Test
    void anEqualViolationInAnotherFileIsNotSuppressed() {
        Baseline baseline = Reports.of("a.sql", OLD).toBaseline();

        Report report = Reports.of(Map.of("a.sql", "", "b.sql", OLD)).suppressing(baseline);

        assertThat(report.findings()).hasSize(1);
        assertThat(report.stale()).hasSize(1);
    }

    @Test
    void aFileIsReadAsItWasWritten() {
        Baseline baseline = Reports.of(Map.of("b.sql", OLD + OLD, "a.sql", OLD)).toBaseline();

        assertThat(BaselineFile.read(BaselineFile.write(baseline))).isEqualTo(baseline);
    }

    @Test
    void aFileThatIsNotABaselineIsAOneSentenceError() {
        assertThatThrownBy(() -> BaselineFile.read("{"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("\n");
        assertThatThrownBy(() -> BaselineFile.read("[]")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> BaselineFile.read("{\"version\":1,\"findings\":[{}]}"))
                .hasMessageContaining("\"path\"");
    }

    @Test
    void version1EntriesSurviveWhenAnotherModuleRewritesTheFile() {
        // The SHA-256 prefix of "MissingEpochPredicate\ninventory\nUPDATE inventory SET quantity = 0".
        Baseline old = BaselineFile.read("""
        \uFEFF{"version": 1, "findings": [
          {"path": "a/a.sql", "rule": "MissingEpochPredicate", "fingerprint": "%1$s"},
          {"path": "b/b.sql", "rule": "MissingEpochPredicate", "fingerprint": "%1$s"}]}
        """.formatted("e8200e302f8d813934b438813f3a7e8b"));
        Report both = Reports.of(Map.of("a/a.sql", OLD, "b/b.sql", OLD));

        Baseline mixed = BaselineFile.read(
                BaselineFile.write(old.filter(entry -> entry.path().startsWith("b/"))
                        .plus(Reports.of("a/a.sql", OLD).toBaseline())));

        assertThat(both.suppressing(old).baselined()).hasSize(2);
        assertThat(mixed.entries()).extracting(BaselineEntry::version).containsExactly(BaselineEntry.CURRENT, 1);
        assertThat(both.suppressing(mixed).baselined()).hasSize(2);
        assertThat(both.suppressing(mixed).stale()).isEmpty();
        assertThat(SarifReport.of(both, "1"))
                .contains("fencingStatement/v1", "e8200e302f8d813934b438813f3a7e8b:1", "fencingStatement/v2");
    }

    @Test
    void aNewerVersionIsRefused() {
        assertThatThrownBy(() -> BaselineFile.read("{\"version\":5,\"findings\":[]}"))
                .hasMessageContaining("upgrade Fencing");
    }

    @Test
    void anEntryOfBothSidesOfAMergeIsCountedOnce() {
        Baseline found = Reports.of("a.sql", OLD).toBaseline();

        assertThat(found.or(found)).isEqualTo(found);
    }
}
