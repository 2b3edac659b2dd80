package dev.fencing.report;

import dev.fencing.baseline.earlier.LegacyFingerprints;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.sqlrules.allowance.AssumptionOffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A finding as report files show it. It holds no reference to the text of its file. */
record FindingRow(
        String path,
        int line,
        int column,
        int endLine,
        int endColumn,
        Rule rule,
        Severity severity,
        boolean baselined,
        String table,
        String message,
        String fix,
        String excerpt,
        String fingerprint,
        String legacyFingerprint,
        List<CallChain> chains,
        List<CallChain.Call> related,
        List<AssumptionOffer> offers,
        List<Follower> followers) {
    /** A finding that only follows from this one. */
    record Follower(String path, int line, Rule rule) {}

    static final Comparator<FindingRow> BY_POSITION = Comparator.comparing(FindingRow::path)
            .thenComparingInt(FindingRow::line)
            .thenComparingInt(FindingRow::column)
            .thenComparing(FindingRow::rule)
            .thenComparing(FindingRow::table)
            .thenComparing(FindingRow::message);

    /** Errors, then warnings, then baselined findings. */
    static final Comparator<FindingRow> BY_URGENCY =
            Comparator.comparing(FindingRow::baselined).thenComparing(row -> row.severity() != Severity.ERROR);

    /** A fix can quote a whole statement, and a statement can be a whole dump. */
    private static final int MAX_TEXT = 2_000;

    /** Generated code can repeat a use thousands of times. */
    private static final int MAX_RELATED = 100;

    /** See {@link CallChain#of} for {@code paths} and {@code lines}. */
    static FindingRow of(
            ReportedFinding reported, UnaryOperator<String> paths, Map<String, Lines> lines, boolean baselined) {
        Finding finding = reported.finding();
        String path = paths.apply(finding.path());
        Place place = reported.place();
        List<CallChain> chains = finding.evidence()
                .order()
                .map(each -> List.of(CallChain.of(each, paths)))
                .or(() -> finding.evidence().paths().map(each -> CallChain.of(each, paths, lines)))
                .orElse(List.of());
        List<AssumptionOffer> offers = reported.offers().stream()
                .map(each -> new AssumptionOffer(
                        each.premise(), paths.apply(each.path()), each.line(), each.fact(), each.advice()))
                .toList();
        List<Follower> followers = reported.followers().stream()
                .map(each -> new Follower(
                        paths.apply(each.finding().path()), each.place().line(), each.rule()))
                .toList();
        return new FindingRow(
                path,
                place.line(),
                place.column(),
                place.endLine(),
                place.endColumn(),
                finding.rule(),
                reported.severity(),
                baselined,
                Printable.clean(finding.table().orElse("")),
                Printable.shortened(AssumptionOffer.message(finding, reported.offers()), MAX_TEXT),
                Printable.shortened(finding.remedy().orElse(""), MAX_TEXT)
                        + Printable.clean(AssumptionOffer.describe(reported.offers())),
                Excerpt.of(path, reported.lines(), finding.start()),
                reported.fingerprint().current(),
                LegacyFingerprints.of(reported.fingerprint()),
                chains,
                related(reported, paths),
                offers,
                followers);
    }

    private static List<CallChain.Call> related(ReportedFinding reported, UnaryOperator<String> paths) {
        Finding finding = reported.finding();
        Stream<CallChain.Call> own = finding.evidence().related().stream()
                .map(each -> new CallChain.Call(each.what(), paths.apply(each.path()), each.line()));
        Stream<CallChain.Call> repeats = reported.repeats().stream()
                .map(each -> new CallChain.Call(
                        JoinedFindings.labelOfRepeat(finding),
                        paths.apply(finding.path()),
                        each.place().line()));
        Stream<CallChain.Call> followers = reported.followers().stream()
                .map(each -> new CallChain.Call(
                        Printable.clean(JoinedFindings.labelOfFollower(each)),
                        paths.apply(each.finding().path()),
                        each.place().line()));
        return Stream.of(own, repeats, followers)
                .flatMap(each -> each)
                .distinct()
                .limit(MAX_RELATED)
                .toList();
    }

    /**
     * Returns at most {@code limit} rows, by position. The most urgent are kept, and among those every file gets its
     * turn, so that one seed file cannot crowd out the rest.
     */
    static List<FindingRow> mostUrgent(List<FindingRow> rows, int limit, int perFile) {
        record Ranked(FindingRow row, int inFile) {}
        Map<String, Integer> seen = new HashMap<>();
        List<Ranked> ranked = new ArrayList<>();
        rows.stream()
                .sorted(BY_URGENCY)
                .forEachOrdered(row -> ranked.add(new Ranked(row, seen.merge(row.path(), 1, Integer::sum))));
        return ranked.stream()
                .filter(each -> each.inFile() <= perFile)
                .sorted(Comparator.comparing(Ranked::row, BY_URGENCY).thenComparingInt(Ranked::inFile))
                .limit(limit)
                .map(Ranked::row)
                .sorted(BY_POSITION)
                .toList();
    }

    /** Counts rows in words. */
    static String summary(List<FindingRow> rows) {
        Map<String, Long> counts =
                rows.stream().collect(Collectors.groupingBy(FindingRow::label, Collectors.counting()));
        return CountPhrases.findings(
                counts.getOrDefault("error", 0L),
                counts.getOrDefault("warning", 0L),
                counts.getOrDefault("baselined", 0L));
    }

    String label() {
        return baselined ? "baselined" : severity.name().toLowerCase(Locale.ROOT);
    }

    String position() {
        return Printable.clean(path) + ":" + line + ":" + column;
    }

    boolean hasChains() {
        return chains.stream().anyMatch(chain -> chain.calls().size() > 1);
    }

    boolean hasRelated() {
        return !related.isEmpty();
    }

    String chainsTitle() {
        return chains.stream().anyMatch(CallChain::isOrder) ? "Order of statements" : "Call chains";
    }

    boolean hasFix() {
        return !fix.isEmpty() && !baselined;
    }

    /** Returns the id of its element in the HTML report. */
    String anchor() {
        return "finding-" + Integer.toHexString((path + rule.id() + message).hashCode()) + "-" + line + "-" + column;
    }
}
