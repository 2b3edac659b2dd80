package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.HelpPage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The manual names exactly the options that the commands have. */
final class DocumentedOptionsTest {

    @Test
    void thePageAndTheHelpAgree() {
        StringWriter help = new StringWriter();
        PrintWriter printed = new PrintWriter(help, true);
        for (String command :
                List.of("", "check ", "baseline ", "migration ", "verify-database ", "jobs ", "reset-epochs ")) {
            assertThat(Main.run(Path.of(""), new Terminal(printed, printed), (command + "--help").split(" ", -1)))
                    .isZero();
        }
        String page = HelpPage.named("command-line").orElseThrow().replaceAll("(?ms)^```.*?^```", "");

        assertThat(options(page)).containsExactlyInAnyOrderElementsOf(options(help.toString()));
    }

    private static Set<String> options(String text) {
        return Pattern.compile("--[a-z][a-z-]+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}
