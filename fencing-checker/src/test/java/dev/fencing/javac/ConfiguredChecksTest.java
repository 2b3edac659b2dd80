package dev.fencing.javac;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.BugPattern.SeverityLevel;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfiguredChecksTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        -XepExcludedPaths:.*/old/.*,                OFF
        -XepExcludedPaths:.*/generated/.*,          ERROR
        -XepDisableAllChecks,                       OFF
        -XepDisableAllChecks -Xep:UnfencedClaim,    ERROR
        -Xep:UnfencedClaim -Xep:UnfencedClaim:OFF,  OFF
        -Xep:UnfencedWrite:OFF,                     ERROR
        """)
    void theArgumentsCanHideAnError(String arguments, Severity expected) {
        Finding finding = Finding.of(
                Rule.UnfencedClaim, new FileRange("file:///shop/old/Jobs.java", 0, 0), Optional.empty(), "", Fix.NONE);
        ConfiguredChecks checks =
                new ConfiguredChecks(List.of(arguments.split(" ", -1)), Map.of("UnfencedClaim", SeverityLevel.ERROR));

        assertThat(checks.severity(finding, Severity.ERROR)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        -Xep:LostWork,          WARNING
        -Xep:LostWork:ERROR,    ERROR
        -XepDisableAllWarnings, OFF
        """)
    void theArgumentsCanRaiseOrHideTheWarningOfAnErrorCheck(String argument, Severity expected) {
        Finding finding =
                Finding.of(Rule.LostWork, new FileRange("file:///Jobs.java", 0, 0), Optional.empty(), "", Fix.NONE);
        ConfiguredChecks checks = new ConfiguredChecks(List.of(argument), Map.of("LostWork", SeverityLevel.ERROR));

        assertThat(checks.severity(finding, Severity.WARNING)).isEqualTo(expected);
    }
}
