package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BaselineTest {

    private static final String OLD = "UPDATE inventory\n   SET quantity = 0;\n";

    @Test
    void whatWasThereBeforeIsHeldBackWhereverItMoves() {
        Baseline baseline = Baseline.of(Reports.of("a.sql", OLD));

        Report report = baseline.applyTo(
                Reports.of("a.sql", "-- moved\r\n\r\n  UPDATE inventory SET\tquantity = 0;"), path -> true);

        assertThat(report.findings()).isEmpty();
        assertThat(report.heldBack()).hasSize(1);
        assertThat(report.stale()).isEmpty();
    }

    @Test
    void anotherViolationIsNotHeldBackInThePlaceOfAnOldOne() {
        Baseline baseline = Baseline.of(Reports.of("a.sql", OLD));

        Report report = baseline.applyTo(Reports.of("a.sql", "UPDATE inventory\n   SET quantity = 1;\n"), path -> true);

        assertThat(report.findings()).hasSize(1);
        assertThat(report.stale()).hasSize(1);
    }

    @Test
    void aSecondEqualViolationIsNotHeldBack() {
        Baseline baseline = Baseline.of(Reports.of("a.sql", OLD));

        Report report = baseline.applyTo(Reports.of("a.sql", OLD + OLD), path -> true);

        assertThat(report.heldBack()).hasSize(1);
        assertThat(report.findings()).hasSize(1);
    }

    @Test
    void anEqualViolationInAnotherFileIsNotHeldBack() {
        Baseline baseline = Baseline.of(Reports.of("a.sql", OLD));

        Report report = baseline.applyTo(Reports.of(Map.of("a.sql", "", "b.sql", OLD)), path -> true);

        assertThat(report.findings()).hasSize(1);
        assertThat(report.stale()).hasSize(1);
    }

    @Test
    void entriesOfFilesThatWereNotCheckedAreNotStale() {
        Baseline baseline = Baseline.of(Reports.of("other/a.sql", OLD));

        Report report = baseline.applyTo(Reports.of("a.sql", ""), path -> !path.startsWith("other/"));

        assertThat(report.stale()).isEmpty();
    }

    @Test
    void aFileIsReadAsItWasWritten() {
        Baseline baseline = Baseline.of(Reports.of(Map.of("b.sql", OLD + OLD, "a.sql", OLD)));

        assertThat(BaselineFile.read(BaselineFile.write(baseline))).isEqualTo(baseline);
    }

    @Test
    void anotherFileIsRefusedInOneSentence() {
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

        Baseline mixed = BaselineFile.read(BaselineFile.write(
                old.replaced(path -> path.startsWith("a/"), Baseline.of(Reports.of("a/a.sql", OLD)))));

        assertThat(old.applyTo(both, path -> true).heldBack()).hasSize(2);
        assertThat(mixed.entries()).extracting(BaselineEntry::version).containsExactly(2, 1);
        assertThat(mixed.applyTo(both, path -> true).heldBack()).hasSize(2);
        assertThat(mixed.applyTo(both, path -> true).stale()).isEmpty();
        assertThat(SarifReport.of(both, "1"))
                .contains("fencingStatement/v1", "e8200e302f8d813934b438813f3a7e8b:1", "fencingStatement/v2");
    }

    @Test
    void aNewerVersionIsRefused() {
        assertThatThrownBy(() -> BaselineFile.read("{\"version\":3,\"findings\":[]}"))
                .hasMessageContaining("upgrade the plugin");
    }

    @Test
    void aFileThatTwoModulesReadIsCountedOnce() {
        Baseline found = new Baseline(List.of(
                new BaselineEntry("db/V2.sql", "UnfencedWrite", "a", 1, "TRUNCATE stock", BaselineEntry.CURRENT)));

        assertThat(found.replaced(path -> path.startsWith("app/"), found)).isEqualTo(found);
    }
}
