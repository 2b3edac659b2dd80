package dev.fencing.report;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Severity;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options that change what is reported. Every report lists them, so that a weakened check is visible.
 *
 * @param severities the severities that differ from the default, by rule id
 * @param excluded the files that each exclude pattern matched
 */
public record Overrides(Map<String, Severity> severities, Map<String, List<String>> excluded) {

    public static final Overrides NONE = new Overrides(Map.of(), Map.of());

    private static final int MAX_FILES = 5;

    public Overrides {
        severities = Collections.unmodifiableMap(new TreeMap<>(severities));
        excluded = Collections.unmodifiableMap(new TreeMap<>(excluded));
    }

    public Set<String> excludedPaths() {
        return excluded.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    Severity severity(Finding finding) {
        return severities.getOrDefault(finding.rule().id(), finding.defaultSeverity());
    }

    /** Returns one sentence for each option. */
    List<String> sentences() {
        return Stream.concat(
                        severities.entrySet().stream()
                                .map(each -> "Rule " + each.getKey() + " is set to "
                                        + each.getValue().name().toLowerCase(Locale.ROOT) + "."),
                        excluded.entrySet().stream()
                                .map(each -> "Excluded by " + each.getKey() + ": "
                                        + (each.getValue().isEmpty()
                                                ? "no files"
                                                : CountPhrases.list(each.getValue(), MAX_FILES))
                                        + "."))
                .map(Printable::clean)
                .toList();
    }
}
