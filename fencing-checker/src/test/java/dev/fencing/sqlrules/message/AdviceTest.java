package dev.fencing.sqlrules.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.FixKind;
import org.junit.jupiter.api.Test;

final class AdviceTest {

    @Test
    void spellsCodeForEachLanguageAndLeavesSqlAlone() {
        String sql = "UPDATE seat s SET note = 'new Row(x -> 1) @SuppressWarnings' WHERE s.class_id = ? AND e < ";
        Advice advice = Advice.of("Add ")
                .appendCode(Language::epochParameter)
                .withFullStop(true)
                .appendLine(Advice.of(sql).appendEpoch().withEpoch("?").as(FixKind.TAKE_EPOCH));

        assertThat(advice.text(Language.JAVA)).isEqualTo("Add @FencingEpoch long epoch.\n" + sql + "?");
        assertThat(advice.text(Language.KOTLIN)).isEqualTo("Add @FencingEpoch epoch: Long.\n" + sql + "?");
        assertThat(advice.kind()).isEqualTo(FixKind.TAKE_EPOCH);
    }
}
