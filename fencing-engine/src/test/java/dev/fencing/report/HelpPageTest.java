package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Rule;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plugin carries the manual, so that it can be read offline. */
class HelpPageTest {

    private static final Pattern LINK = Pattern.compile("\\]\\(([^):]+\\.md(?:#[^)]*)?)\\)");

    @Test
    void everyRuleAndEveryGuideHasAPage() {
        assertThat(Rule.values())
                .allSatisfy(rule -> assertThat(HelpPage.named(rule.id()))
                        .hasValueSatisfying(page -> assertThat(page).startsWith("# " + rule.id())));
        assertThat(HelpPage.GUIDES)
                .allSatisfy(guide -> assertThat(HelpPage.named(guide.toUpperCase(Locale.ROOT)))
                        .isPresent());
        assertThat(HelpPage.named("UnfencedRead")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"architecture", "benchmarks", "corpus", "soundness"})
    void aMaintainersPageOpensWithoutItsFolder(String name) {
        assertThat(HelpPage.named(name)).isPresent().isEqualTo(HelpPage.named("maintainers/" + name));
    }

    @Test
    void everyLinkedPageIsAvailable() {
        List<String> links = Stream.concat(Arrays.stream(Rule.values()).map(Rule::id), HelpPage.GUIDES.stream())
                .flatMap(
                        page -> LINK.matcher(HelpPage.named(page).orElseThrow()).results())
                .map(link -> link.group(1))
                // That page is about building Fencing, which needs the repository anyway.
                .filter(link -> !link.contains("../CONTRIBUTING.md"))
                .toList();

        assertThat(links)
                .isNotEmpty()
                .allSatisfy(link -> assertThat(HelpPage.named(link)).isPresent());
    }

    @Test
    void theHelpInSarifHasNoRelativeLink() {
        assertThat(Rule.values())
                .allSatisfy(rule -> assertThat(HelpPage.standalone(rule))
                        .contains(rule.id())
                        .doesNotContainPattern("]\\((?!https?://)"));
    }
}
