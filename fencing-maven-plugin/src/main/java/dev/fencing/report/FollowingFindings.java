package dev.fencing.report;

import dev.fencing.rule.Finding;
import dev.fencing.rule.Severity;
import dev.fencing.rule.allowance.Offer;
import dev.fencing.rule.result.RootCauses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows a finding that only follows from an error as a related place of that error. The baseline and the severities
 * have been applied by then, so a finding comes back as soon as its cause no longer fails the build.
 */
public final class FollowingFindings {

    private FollowingFindings() {}

    /** A finding whose cause is in another module of the build stays, because its own module must fail too. */
    public static List<ReportedFinding> joined(List<ReportedFinding> ofModule, List<ReportedFinding> ofBuild) {
        Map<Finding, ReportedFinding> errors = new LinkedHashMap<>();
        Set<String> paths = ofModule.stream().map(each -> each.finding().path()).collect(Collectors.toSet());
        Stream.concat(
                        ofModule.stream(),
                        ofBuild.stream()
                                .filter(each -> !paths.contains(each.finding().path())))
                .filter(each -> each.severity() == Severity.ERROR)
                .forEach(each -> errors.put(each.finding(), each));
        RootCauses causes = new RootCauses(List.copyOf(errors.keySet()));

        List<ReportedFinding> shown = new ArrayList<>();
        Map<ReportedFinding, List<ReportedFinding>> followers = new HashMap<>();
        for (ReportedFinding each : ofModule) {
            ReportedFinding cause = causes.of(each.finding()).map(errors::get).orElse(null);
            if (cause != null && !paths.contains(cause.finding().path())) {
                shown.add(each.explained(
                        RootCauses.referringTo(
                                each.finding(),
                                cause.finding().path(),
                                cause.place().line()),
                        each.offers()));
            } else if (cause != null && goTogether(each, cause)) {
                followers.computeIfAbsent(cause, key -> new ArrayList<>()).add(each);
            } else {
                shown.add(each);
            }
        }
        return shown.stream()
                .map(each -> with(each, followers.getOrDefault(each, List.of())))
                .toList();
    }

    static String label(ReportedFinding follower) {
        return follower.rule().id()
                + follower.finding().table().map(table -> " on " + table).orElse("") + " follows from this";
    }

    /** If assumptions settle only one of two errors, then the other has a cause of its own. */
    private static boolean goTogether(ReportedFinding follower, ReportedFinding cause) {
        return follower.severity() != Severity.ERROR
                || follower.offers().isEmpty() == cause.offers().isEmpty();
    }

    private static ReportedFinding with(ReportedFinding cause, List<ReportedFinding> followers) {
        List<Offer> offers = Stream.concat(Stream.of(cause), followers.stream())
                .flatMap(each -> each.offers().stream())
                .distinct()
                .toList();
        return new ReportedFinding(
                cause.finding(),
                cause.severity(),
                cause.lines(),
                cause.fingerprint(),
                cause.repeats(),
                offers,
                followers);
    }
}
