package dev.fencing.gradle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JavacChecksTest {

    private static final File ROOT = new File("my shop");
    private static final File BASELINE = new File(ROOT, "accepted.json");

    @Test
    void tablesAndSeveritiesReachJavac() {
        Map<String, String> options = Map.of(
                "tables", "a, b:epoch", "severities", "UnfencedWrite:warning, UnlockedRead:off", "failOn", "never");

        assertThat(JavacChecks.pluginArgument(options, ROOT, BASELINE))
                .isEqualTo("-Xplugin:Fencing -XepOpt:Fencing:Tables=a,b:epoch -XepIgnoreUnknownCheckNames"
                        + " -Xep:UnfencedWrite:WARN -Xep:UnlockedRead:OFF");
    }

    @Test
    void aPathThatJavacWouldSplitIsRefused() {
        assertThatThrownBy(() -> JavacChecks.pluginArgument(Map.of("baseline", "accepted.json"), ROOT, BASELINE))
                .hasMessageContaining("contains a space");
    }
}
