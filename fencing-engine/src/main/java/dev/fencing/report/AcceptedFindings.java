package dev.fencing.report;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Indirection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Lists the findings that a baseline newly accepts, so that none is accepted unseen. */
public final class AcceptedFindings {

    private static final String SWITCHED_OFF = "A finding marked * is accepted wherever its code is called from."
            + " That switches off its check even for a job without a lease that is added later.";

    private AcceptedFindings() {}

    /** Returns a line for each finding, each after a line break. Nothing is folded or left out. */
    public static String of(List<ReportedFinding> findings) {
        if (findings.isEmpty()) {
            return "";
        }
        return "\nNewly accepted:"
                + findings.stream().map(AcceptedFindings::line).collect(Collectors.joining())
                + (findings.stream().allMatch(AcceptedFindings::checksCallers) ? "" : "\n" + SWITCHED_OFF);
    }

    private static boolean checksCallers(ReportedFinding reported) {
        return (reported.finding().identity().code().flatMap(CodeSummary::jobs).isPresent()
                        && reported.finding().evidence().indirection().isEmpty())
                || reported.finding()
                        .evidence()
                        .paths()
                        .filter(paths -> paths.writes().stream()
                                .flatMap(each -> each.indirection().stream())
                                .noneMatch(Indirection.WithoutRunner.class::isInstance))
                        .isPresent();
    }

    private static String line(ReportedFinding reported) {
        String jobs = reported
                .finding()
                .evidence()
                .paths()
                .map(CallPaths::entries)
                .or(() -> reported.finding().identity().code().flatMap(CodeSummary::jobs))
                .orElse(List.of())
                .stream()
                .filter(entry -> entry.origin() == CallPaths.Origin.JOB)
                .map(entry -> entry.first().member())
                .distinct()
                .collect(Collectors.joining(", "));
        String text = reported.place() + ": " + reported.severity().name().toLowerCase(Locale.ROOT) + ": ["
                + reported.rule().id() + "] " + reported.finding().message()
                + (jobs.isEmpty() ? "" : " Accepted jobs: " + jobs + ".");
        return (checksCallers(reported) ? "\n  " : "\n* ") + Printable.oneLine(text);
    }
}
