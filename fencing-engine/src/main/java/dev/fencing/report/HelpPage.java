package dev.fencing.report;

import dev.fencing.finding.Rule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Markdown documentation in the plugin's jar: a page for each rule, and the guides. */
public final class HelpPage {

    /** The pages that are not about a rule. */
    public static final List<String> GUIDES = List.of(
            "assumptions",
            "claim-table-reference",
            "claim-tables",
            "command-line",
            "concepts",
            "databases",
            "epoch-predicate",
            "getting-started",
            "gradle",
            "guards",
            "inputs",
            "javac",
            "job-per-row",
            "job-queue",
            "jpa",
            "limits",
            "maintainers/analysis-limits",
            "maintainers/architecture",
            "maintainers/benchmarks",
            "maintainers/corpus",
            "maintainers/runtime-design",
            "maintainers/soundness",
            "maven",
            "operations",
            "own-lock",
            "paths",
            "recipes",
            "runtime",
            "scheduled-jobs",
            "spring",
            "supported-versions",
            "survey",
            "takeover-test",
            "troubleshooting",
            "upgrading");

    private static final String RULES = "rules/README";

    private static final Pattern RELATIVE_LINK = Pattern.compile("\\[([^\\[\\]]++)]\\((?!https?://)[\\w./#-]++\\)");

    private HelpPage() {}

    /** Returns the rule's page, or its summary if the page is missing. */
    static String of(Rule rule) {
        return read("rules/" + rule.id()).orElse(rule.summary() + ".");
    }

    /** Returns the rule's page for a viewer that has no other page to link to. */
    static String standalone(Rule rule) {
        return RELATIVE_LINK.matcher(of(rule)).replaceAll("$1")
                + "\n\nFor the rest of the manual, run `mvn fencing:explain` or `gradle fencingExplain`.";
    }

    /** Returns the list of all rules. */
    public static String ofRules() {
        return read(RULES).orElse("");
    }

    /**
     * Returns a page.
     *
     * @param name a rule id, a guide's name, or a link from another page: {@code ../claim-table-reference.md#in-java}
     */
    public static Optional<String> named(String name) {
        String wanted = name.strip().replaceFirst("\\.md(#.*)?$", "").replaceFirst("^.*/", "");

        Stream<String> rules = Arrays.stream(Rule.values()).map(rule -> "rules/" + rule.id());
        return Stream.concat(Stream.concat(Stream.of(RULES), rules), GUIDES.stream())
                .filter(page -> page.replaceFirst("^.*/", "").equalsIgnoreCase(wanted))
                .findFirst()
                .flatMap(HelpPage::read);
    }

    private static Optional<String> read(String page) {
        try (InputStream text = HelpPage.class.getResourceAsStream("/docs/" + page + ".md")) {
            return text == null
                    ? Optional.empty()
                    : Optional.of(new String(text.readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("The plugin's own archive cannot be read", e);
        }
    }
}
