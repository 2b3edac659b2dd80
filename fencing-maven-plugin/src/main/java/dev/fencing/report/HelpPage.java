package dev.fencing.report;

import dev.fencing.rule.Rule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The Markdown documentation in the plugin's jar: a page for each rule, and the guides. */
public final class HelpPage {

    /** The pages that are not about a rule. */
    public static final List<String> GUIDES = List.of(
            "annotations",
            "batches",
            "claims",
            "cli",
            "compatibility",
            "concepts",
            "databases",
            "exceptions",
            "failover",
            "fenced-commits",
            "fenced-transactions",
            "fenced-writes",
            "glossary",
            "gradle",
            "guards",
            "inputs",
            "javac",
            "jpa",
            "limits",
            "listeners",
            "maintainers/architecture",
            "maintainers/benchmarks",
            "maintainers/corpus",
            "maintainers/runtime-design",
            "maintainers/soundness",
            "maven",
            "monitoring",
            "operations",
            "pools",
            "rolling-out",
            "runbook",
            "runtime",
            "scheduled-jobs",
            "shedlock",
            "spring",
            "spring-batch",
            "testing",
            "upgrading",
            "writes");

    /** Released page names, and the guide that has each as a section. */
    private static final Map<String, String> SECTIONS = Map.of(
            "chaos",
            "soundness",
            "executions",
            "runtime",
            "job-tables",
            "runtime",
            "named-leases",
            "runtime",
            "non-job-writers",
            "annotations",
            "reports",
            "maven",
            "schedulers",
            "scheduled-jobs",
            "shared-counter",
            "fenced-writes",
            "takeover",
            "operations",
            "verdicts",
            "soundness");

    private static final String RULES = "rules/README";

    private HelpPage() {}

    /** Returns the rule's page, or its summary if the page is missing. */
    static String of(Rule rule) {
        return read("rules/" + rule.id()).orElse(rule.summary() + ".");
    }

    /** Returns the list of all rules. */
    public static String ofRules() {
        return read(RULES).orElse("");
    }

    /**
     * Returns a page.
     *
     * @param name a rule id, a guide's name, or a link from another page: {@code ../claims.md#in-java}
     */
    public static Optional<String> named(String name) {
        String plain = name.strip().replaceFirst("\\.md(#.*)?$", "").replaceFirst("^.*/", "");
        String wanted = SECTIONS.getOrDefault(plain.toLowerCase(Locale.ROOT), plain);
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
