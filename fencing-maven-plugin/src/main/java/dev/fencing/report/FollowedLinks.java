package dev.fencing.report;

import dev.fencing.baseline.BaselineMatcher;
import dev.fencing.rule.CallPaths;
import dev.fencing.rule.FaultKind;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Severity;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a build green that has accepted a foreign key or a trigger, in any way. The writes that set it off are then
 * warnings.
 */
final class FollowedLinks {

    private FollowedLinks() {}

    /** Whether a finding only serves to match a baseline. */
    static boolean isHidden(ReportedFinding reported) {
        return isFollowed(reported) || reported.finding().faultKind() == FaultKind.OLD_WRITE;
    }

    /** Whether a finding is not shown, because the writes behind it are. */
    private static boolean isFollowed(ReportedFinding reported) {
        return reported.finding()
                .evidence().indirection()
                .filter(Indirection.FollowedLink.class::isInstance)
                .isPresent();
    }

    /**
     * Returns the findings that a baseline is matched against. The entry of a foreign key is needed only as long as a
     * write through it is reported.
     */
    static List<ReportedFinding> toMatch(List<ReportedFinding> findings) {
        Set<String> used = findings.stream()
                .flatMap(each -> writes(each).flatMap(Optional::stream))
                .flatMap(each -> each.links().stream())
                .collect(Collectors.toSet());
        return findings.stream()
                .filter(each -> !isFollowed(each)
                        || !Collections.disjoint(
                                each.finding().evidence().indirection().orElseThrow().links(), used))
                .toList();
    }

    /** Returns the findings to show, given those that the matcher has left. */
    static List<ReportedFinding> shown(List<ReportedFinding> remaining, BaselineMatcher matcher) {
        Set<String> failing = remaining.stream()
                .filter(each ->
                        each.severity() == Severity.ERROR && each.finding().faultKind() != FaultKind.OLD_WRITE)
                .flatMap(each -> each.finding().evidence().indirection().stream())
                .filter(each -> !(each instanceof Indirection.IndirectWrite))
                .flatMap(each -> each.links().stream())
                .collect(Collectors.toSet());
        return remaining.stream()
                .filter(each -> !isHidden(each))
                .map(each -> new ReportedFinding(
                        matcher.explained(each.finding()),
                        matcher.isAcceptedElsewhere(each.finding(), failing) ? Severity.WARNING : each.severity(),
                        each.lines(),
                        each.fingerprint()))
                .toList();
    }

    /** Returns how each write of a finding reaches its table, which is empty for a direct one. */
    private static Stream<Optional<Indirection>> writes(ReportedFinding reported) {
        return reported.finding()
                .evidence().paths()
                .map(paths -> paths.writes().stream().map(CallPaths.Write::indirection))
                .orElseGet(() -> Stream.of(reported.finding().evidence().indirection().filter(Indirection.IndirectWrite.class::isInstance)));
    }
}
