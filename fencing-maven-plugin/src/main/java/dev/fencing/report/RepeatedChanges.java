package dev.fencing.report;

import dev.fencing.rule.Finding;
import dev.fencing.rule.FixKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Shows one finding for the changes that a method makes to a job's entity. They are joined only after the baseline has
 * been applied, because it accepts each change on its own.
 */
public final class RepeatedChanges {

    private static final int LISTED = 10;

    private RepeatedChanges() {}

    public static List<ReportedFinding> joined(List<ReportedFinding> findings) {
        return findings.stream()
                .collect(Collectors.groupingBy(RepeatedChanges::key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(RepeatedChanges::join)
                .toList();
    }

    private static Object key(ReportedFinding reported) {
        Finding finding = reported.finding();
        return finding.code()
                .filter(any -> finding.fixKind() == FixKind.HOLD_ROW)
                .<Object>map(code ->
                        List.of(finding.path(), code.member(), finding.rule(), finding.table(), reported.severity()))
                .orElseGet(Object::new);
    }

    private static ReportedFinding join(List<ReportedFinding> same) {
        ReportedFinding first = same.get(0);
        if (same.size() == 1) {
            return first;
        }
        List<String> lines = same.stream()
                .skip(1)
                .map(each -> String.valueOf(each.place().line()))
                .distinct()
                .toList();
        String further = "The method also changes it on " + (lines.size() == 1 ? "line " : "lines ")
                + Counted.list(lines, LISTED) + ".";
        return new ReportedFinding(
                first.finding().adding(further), first.severity(), first.lines(), first.fingerprint());
    }
}
