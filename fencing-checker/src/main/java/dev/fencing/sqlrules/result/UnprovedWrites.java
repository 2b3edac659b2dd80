package dev.fencing.sqlrules.result;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports writes whose SQL passed the checks but whose bound epoch, or full text, could not be determined from the Java
 * code. Their status changes from fenced to violating.
 */
public final class UnprovedWrites {

    private UnprovedWrites() {}

    /** Whether the SQL is accepted and has at least one fenced write. */
    public static boolean looksFenced(CheckResult found) {
        return found.isAccepted() && found.sites().stream().anyMatch(site -> site.status() == WriteSite.Status.FENCED);
    }

    /**
     * Whether the statement is correct enough to go on and check that its caller tests the update count. It is if the
     * SQL is accepted, or would be without its {@code UnverifiableEpoch} findings.
     */
    public static boolean countMatters(CheckResult found) {
        return ResultFilters.filter(found, each -> each.rule() != Rule.UnverifiableEpoch)
                .isAccepted();
    }

    public static CheckResult unknownEpoch(CheckResult found, String fix) {
        String message = "The origin of the epoch bound to this statement cannot be determined.";
        return ResultFilters.map(
                report(found, Rule.UnverifiableEpoch, message, fix), each -> each.ofKind(FaultKind.SEVERE));
    }

    public static CheckResult unknownSql(CheckResult found) {
        return report(
                found,
                Rule.UnverifiableSql,
                "Not every value of this SQL string could be checked.",
                "Build it with fewer optional parts, and only by appending or formatting.");
    }

    /** Reports a predicate that cannot work in the way in which its library runs it. */
    public static CheckResult broken(CheckResult found, String message, String fix) {
        return report(found, Rule.MissingEpochPredicate, message, fix);
    }

    private static CheckResult report(CheckResult found, Rule rule, String message, String fix) {
        List<Finding> findings = new ArrayList<>();
        List<WriteSite> sites = new ArrayList<>();
        for (WriteSite site : found.sites()) {
            int end = site.start() + site.kind().length();
            findings.add(Finding.of(
                    rule,
                    new FileRange(site.path(), site.start(), end),
                    Optional.of(site.table()),
                    message,
                    Fix.of(fix)));
            sites.add(new WriteSite(
                            site.table(), site.kind(), site.path(), site.start(), WriteSite.Status.VIOLATING, rule.id())
                    .passing(site.passesGuards())
                    .having(site.effect()));
        }
        return new CheckResult(findings, sites);
    }
}
