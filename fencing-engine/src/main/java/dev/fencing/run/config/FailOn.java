package dev.fencing.run.config;

import dev.fencing.finding.Severity;
import dev.fencing.report.CountPhrases;
import dev.fencing.report.Report;
import dev.fencing.run.config.FrontEnd.Option;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Which findings fail a build. */
public enum FailOn {
    ERROR,
    WARNING,
    NEVER;

    public static FailOn named(String name) {
        for (FailOn failOn : values()) {
            if (failOn.name().equalsIgnoreCase(name.strip())) {
                return failOn;
            }
        }
        throw new ConfigurationException(Option.FAIL_ON, "is '" + name + "': use one of error, warning, never.");
    }

    /** Describes the findings that fail the build, counted by rule. */
    public String verdict(Report report) {
        Map<String, Long> rules = report.findings().stream()
                .filter(f -> this != ERROR || f.severity() == Severity.ERROR)
                .collect(Collectors.groupingBy(f -> f.rule().id(), TreeMap::new, Collectors.counting()));
        List<String> counts = rules.entrySet().stream()
                .map(rule -> rule.getValue() + " " + rule.getKey())
                .toList();
        String what = this == ERROR
                ? CountPhrases.of(report.errors(), "error")
                : CountPhrases.of(report.errors() + report.warnings(), "finding");
        String findings = what + " (" + String.join(", ", counts) + ")";
        if (this == ERROR || report.stale().isEmpty()) {
            return findings;
        }
        return (counts.isEmpty() ? "" : findings + " and ") + "1 warning that the baseline needs pruning";
    }

    public boolean fails(Report report) {
        return switch (this) {
            case ERROR -> report.errors() > 0;
            // The entry of a fixed write would accept it again if it lost its fence.
            case WARNING ->
                report.errors() + report.warnings() > 0 || !report.stale().isEmpty();
            case NEVER -> false;
        };
    }
}
