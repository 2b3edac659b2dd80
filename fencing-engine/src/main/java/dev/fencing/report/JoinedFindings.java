package dev.fencing.report;

import dev.fencing.finding.Causality;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.sqlrules.allowance.AssumptionOffer;
import dev.fencing.sqlrules.result.RootCauses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows a finding as a related place of another, if one fix mends both. A <em>repeat</em> is a further change that a
 * method makes to a job's entity, or a further use of an epoch in a file. A <em>follower</em> only follows from an
 * error.
 *
 * <p>The baseline and the severities are applied first. So each finding is accepted on its own, and comes back as soon
 * as its cause no longer fails the build.
 */
public final class JoinedFindings {

    private static final int LISTED = 10;

    private JoinedFindings() {}

    /** A finding whose cause is in another module of the build stays, because its own module must fail too. */
    public static List<ReportedFinding> of(List<ReportedFinding> open, List<ReportedFinding> ofBuild) {
        List<ReportedFinding> ofModule = withRepeats(open);
        Map<Finding, ReportedFinding> all = new LinkedHashMap<>();
        Set<String> paths = ofModule.stream().map(each -> each.finding().path()).collect(Collectors.toSet());
        Stream.concat(
                        ofModule.stream(),
                        ofBuild.stream()
                                .filter(each -> !paths.contains(each.finding().path())))
                .forEach(each -> all.put(each.finding(), each));
        Function<Finding, ReportedFinding> reported = each -> Objects.requireNonNull(all.get(each));
        RootCauses causes = new RootCauses(
                List.copyOf(all.keySet()),
                reported.andThen(ReportedFinding::severity),
                each -> reported.apply(each).place().line());
        List<ReportedFinding> shown = new ArrayList<>();
        Map<ReportedFinding, List<ReportedFinding>> followers = new HashMap<>();
        for (ReportedFinding each : ofModule) {
            ReportedFinding cause = causes.of(each.finding()).map(reported).orElse(null);
            if (cause != null && !paths.contains(cause.finding().path())) {
                shown.add(each.explained(causes.referringTo(each.finding(), cause.finding()), each.offers()));
            } else if (cause != null && goTogether(each, cause)) {
                followers.computeIfAbsent(cause, key -> new ArrayList<>()).add(each);
            } else {
                shown.add(each);
            }
        }
        return shown.stream()
                .map(each -> with(each, followers.getOrDefault(each, List.of())))
                .map(each -> each.explained(causes.alone(each.finding()), each.offers()))
                .toList();
    }

    static String labelOfFollower(ReportedFinding follower) {
        return follower.rule().id()
                + follower.finding().table().map(table -> " on " + table).orElse("") + " follows from this";
    }

    /** If assumptions settle only one of two errors, then the other has a cause of its own. */
    private static boolean goTogether(ReportedFinding follower, ReportedFinding cause) {
        return follower.severity() != Severity.ERROR
                || follower.offers().isEmpty() == cause.offers().isEmpty();
    }

    private static ReportedFinding with(ReportedFinding cause, List<ReportedFinding> followers) {
        List<AssumptionOffer> offers = Stream.concat(Stream.of(cause), followers.stream())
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

    private static List<ReportedFinding> withRepeats(List<ReportedFinding> findings) {
        List<List<ReportedFinding>> groups = new ArrayList<>();
        Map<Repeat, List<ReportedFinding>> byKey = new HashMap<>();
        for (ReportedFinding each : findings) {
            List<ReportedFinding> same = key(each)
                    .map(key -> byKey.computeIfAbsent(key, any -> new ArrayList<>()))
                    .orElseGet(ArrayList::new);
            if (same.isEmpty()) {
                groups.add(same);
            }
            same.add(each);
        }
        return groups.stream().map(JoinedFindings::join).toList();
    }

    /** Returns the label of a place that the finding stands for. */
    static String labelOfRepeat(Finding first) {
        return isChange(first) ? "Another change of the entity" : "Another use of this epoch";
    }

    /** {@code subject} is the method that changes the entity of a table, or else the origin of an epoch. */
    private record Repeat(String path, String subject, Optional<String> table, Rule rule, Severity severity) {}

    private static Optional<Repeat> key(ReportedFinding reported) {
        Finding finding = reported.finding();
        boolean isChange = isChange(finding);
        return finding.identity()
                .code()
                .filter(code -> isChange || !code.epochOrigin().isEmpty())
                .map(code -> new Repeat(
                        finding.path(),
                        isChange ? code.member() : code.epochOrigin(),
                        isChange ? finding.table() : Optional.empty(),
                        finding.rule(),
                        reported.severity()));
    }

    private static boolean isChange(Finding finding) {
        return finding.evidence().causality().breaks().stream().anyMatch(each -> each.kind() == Causality.Kind.CHANGES);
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
        List<AssumptionOffer> offers =
                same.stream().anyMatch(each -> each.offers().isEmpty())
                        ? List.of()
                        : same.stream()
                                .flatMap(each -> each.offers().stream())
                                .distinct()
                                .toList();
        String further = (isChange(first.finding()) ? "The same applies to " : "The same epoch is also used on ")
                + (lines.size() == 1 ? "line " : "lines ") + CountPhrases.list(lines, LISTED) + ".";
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
