package dev.fencing.baseline.earlier;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a build green that has accepted a foreign key or a trigger, in any way. Releases up to 0.4.0 reported those
 * instead of the writes that set them off, and up to 0.5.0 a statement where it is set up. Such writes are warnings.
 */
public final class FollowedLinks {

    private FollowedLinks() {}

    /** Whether a finding only serves to match a baseline. */
    public static boolean isHidden(Finding finding) {
        return isFollowed(finding) || finding.faultKind() == FaultKind.OLD_WRITE;
    }

    /**
     * Returns the findings that a baseline is matched against. The entry of a foreign key is needed only as long as a
     * write through it is reported.
     */
    public static <T> List<T> toMatch(List<T> all, Function<T, Finding> findings) {
        Set<String> used = all.stream()
                .map(findings)
                .flatMap(FollowedLinks::writes)
                .flatMap(each -> each.links().stream())
                .collect(Collectors.toSet());
        return all.stream().filter(each -> isNeeded(findings.apply(each), used)).toList();
    }

    /** Returns the foreign keys and triggers that the build has not accepted, given its remaining errors. */
    public static Set<String> failing(Stream<Finding> errors) {
        return errors.filter(each -> each.faultKind() != FaultKind.OLD_WRITE)
                .flatMap(each -> each.evidence().indirection().stream())
                .filter(each -> !(each instanceof Indirection.IndirectWrite))
                .flatMap(each -> each.links().stream())
                .collect(Collectors.toSet());
    }

    private static boolean isNeeded(Finding finding, Set<String> used) {
        return !isFollowed(finding)
                || !Collections.disjoint(
                        finding.evidence().indirection().orElseThrow().links(), used);
    }

    /** Whether a finding is not shown, because the writes behind it are. */
    private static boolean isFollowed(Finding finding) {
        return finding.evidence()
                .indirection()
                .filter(Indirection.FollowedLink.class::isInstance)
                .isPresent();
    }

    /** Returns how each indirect write of a finding reaches its table. */
    private static Stream<Indirection> writes(Finding finding) {
        return finding.evidence()
                .paths()
                .map(paths -> paths.writes().stream().flatMap(write -> write.indirection().stream()))
                .orElseGet(() ->
                        finding.evidence().indirection().filter(Indirection.IndirectWrite.class::isInstance).stream());
    }
}
