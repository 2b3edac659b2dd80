package dev.fencing.report;

import dev.fencing.rule.Causality;
import dev.fencing.rule.Finding;
import dev.fencing.rule.allowance.Offer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Shows one finding for the changes that a method makes to a job's entity, and one for the uses of an epoch in a file.
 * They are joined only after the baseline has been applied, because it accepts each change and each use on its own.
 */
public final class RepeatedFindings {

    private static final int LISTED = 10;

    private RepeatedFindings() {}

    public static List<ReportedFinding> joined(List<ReportedFinding> findings) {
        return findings.stream()
                .collect(Collectors.groupingBy(RepeatedFindings::key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(RepeatedFindings::join)
                .toList();
    }

    /** Returns the label of a place that the finding stands for. */
    static String label(Finding first) {
        return isChange(first) ? "Another change of the entity" : "Another use of this epoch";
    }

    private static Object key(ReportedFinding reported) {
        Finding finding = reported.finding();
        return finding.code()
                .filter(code -> isChange(finding) || !code.epochOrigin().isEmpty())
                .map(code -> isChange(finding) ? List.of(code.member(), finding.table()) : code.epochOrigin())
                .<Object>map(subject -> List.of(finding.path(), subject, finding.rule(), reported.severity()))
                .orElseGet(Object::new);
    }

    private static boolean isChange(Finding finding) {
        return finding.causality().breaks().stream().anyMatch(each -> each.kind() == Causality.Kind.CHANGES);
    }

    private static ReportedFinding join(List<ReportedFinding> same) {
        ReportedFinding first = same.get(0);
        if (same.size() == 1) {
            return first;
        }
        List<ReportedFinding> others = same.subList(1, same.size());
        List<Integer> lines = others.stream()
                .map(each -> each.place().line())
                .filter(line -> line != first.place().line())
                .distinct()
                .toList();
        List<Offer> offers = same.stream().anyMatch(each -> each.offers().isEmpty())
                ? List.of()
                : same.stream()
                        .flatMap(each -> each.offers().stream())
                        .distinct()
                        .toList();
        String further = (isChange(first.finding()) ? "The same applies to " : "The same epoch is also used on ")
                + (lines.size() == 1 ? "line " : "lines ") + Counted.list(lines, LISTED) + ".";
        return new ReportedFinding(
                lines.isEmpty() ? first.finding() : first.finding().adding(further),
                first.severity(),
                first.lines(),
                first.fingerprint(),
                others,
                offers,
                List.of());
    }
}
