package dev.fencing.report;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import java.util.List;
import java.util.stream.Stream;

/** The order in which the console shows findings, so that a long history does not hide the errors in jobs. */
enum Urgency {
    JOB,
    /** Any other error, such as a wrong declaration, or a statement whose callers were not followed. */
    OTHER,
    UNUSED_CODE,
    SQL_FILE,
    WARNING;

    static Urgency of(ReportedFinding reported, Coverage coverage) {
        if (reported.severity() != Severity.ERROR) {
            return WARNING;
        }
        List<CallPaths.Entry> entries =
                reported.finding().evidence().paths().map(CallPaths::entries).orElse(List.of());
        List<CallPaths.Entry> jobs =
                reported.finding().identity().code().flatMap(CodeSummary::jobs).orElse(List.of());
        if (Stream.concat(entries.stream(), jobs.stream())
                .anyMatch(each -> each.origin() == CallPaths.Origin.JOB && !each.uncalled())) {
            return JOB;
        } else if (coverage.sqlFiles().contains(reported.finding().path())) {
            // A missing column is a step of the set-up, which no baseline should accept.
            return reported.rule() == Rule.EpochColumnMissing ? OTHER : SQL_FILE;
        }
        return reported.finding().faultKind() == FaultKind.UNUSED_CODE ? UNUSED_CODE : OTHER;
    }
}
