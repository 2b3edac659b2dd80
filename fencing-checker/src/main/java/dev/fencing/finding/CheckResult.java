package dev.fencing.finding;

import java.util.List;
import java.util.stream.Stream;

/** The findings of a check, and every write to a declared table with its status. */
public record CheckResult(List<Finding> findings, List<WriteSite> sites) {

    public CheckResult {
        findings = List.copyOf(findings);
        sites = List.copyOf(sites);
    }

    public static CheckResult empty() {
        return new CheckResult(List.of(), List.of());
    }

    /**
     * Whether there are no findings other than {@link Rule#UnfencedInsert}. Callers run further checks only on accepted
     * SQL, and that finding must not prevent those checks. Neither must a finding that depends on other statements.
     */
    public boolean isAccepted() {
        return findings.stream()
                .allMatch(finding -> finding.rule() == Rule.UnfencedInsert
                        || finding.evidence().order().isPresent());
    }

    public CheckResult and(CheckResult other) {
        return new CheckResult(
                Stream.concat(findings.stream(), other.findings.stream()).toList(),
                Stream.concat(sites.stream(), other.sites.stream()).toList());
    }
}
