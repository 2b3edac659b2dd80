package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ExpandedExcludesTest {

    @Test
    void aPatternIsRestoredAndThePathsAfterItStay() throws IOException {
        List<String> expanded = new ArrayList<>(List.of("check", "--exclude"));
        try (Stream<Path> files = Files.list(Path.of("src"))) {
            files.forEach(each -> expanded.add(each.toString()));
        }
        expanded.add("src/main");

        assertThat(expanded).hasSizeGreaterThan(4);
        assertThat(ExpandedExcludes.restore(expanded, "my tools/fencing.jar check --exclude src/** src/main"))
                .containsExactly("check", "--exclude", "src/**", "src/main");
        assertThat(ExpandedExcludes.restore(expanded, String.join(" ", expanded)))
                .isEqualTo(expanded);
    }

    @Test
    void aPatternThatWasNotExpandedStays() {
        List<String> arguments = List.of(
                "--exclude", "src/**", "--exclude", "**/data.sql", "--exclude", "*.none", "--exclude", "[*", "db");

        assertThat(ExpandedExcludes.restore(arguments, String.join(" ", arguments)))
                .isEqualTo(arguments);
    }
}
