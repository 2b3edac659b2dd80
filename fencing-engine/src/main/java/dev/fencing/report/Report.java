package dev.fencing.report;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.Fingerprints;
import dev.fencing.baseline.SourceView;
import dev.fencing.baseline.earlier.FollowedLinks;
import dev.fencing.baseline.match.BaselineMatcher;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.JobStep;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.Severity;
import dev.fencing.finding.WriteSite;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The result of one check, sorted by path and position.
 *
 * @param findings the findings that no baseline suppresses
 * @param baselined the suppressed findings
 * @param stale baseline entries that match nothing, each with its unused count
 * @param sites every write to a declared table
 * @param entryPoints the methods in which the paths to those writes begin
 * @param steps the statements of the claim tables
 * @param outdated the baseline entries that pruning would rewrite, because they have moved or have an older format
 */
public record Report(
        List<ReportedFinding> findings,
        List<ReportedFinding> baselined,
        List<BaselineEntry> stale,
        List<ReportedSite> sites,
        Coverage coverage,
        List<EntryPointRow> entryPoints,
        List<JobStep> steps,
        Baseline outdated) {

    /** Creates a report without entry points. */
    public Report(
            List<ReportedFinding> findings,
            List<ReportedFinding> baselined,
            List<BaselineEntry> stale,
            List<ReportedSite> sites,
            Coverage coverage) {
        this(findings, baselined, stale, sites, coverage, List.of(), List.of(), Baseline.empty());
    }

    public Report {
        entryPoints = List.copyOf(entryPoints);
        findings = List.copyOf(findings);
        baselined = List.copyOf(baselined);
        stale = List.copyOf(stale);
        sites = List.copyOf(sites);
    }

    /**
     * Creates a report without a baseline. It leaves out excluded files and rules that are turned off.
     *
     * @param texts the text of each file by its path
     */
    public static Report of(CheckResult result, Map<String, String> texts, Coverage coverage) {
        return of(result, texts, Set.of(), coverage);
    }

    /** The same, if some files may hold secrets. Neither the report nor a baseline quotes their lines. */
    public static Report of(CheckResult result, Map<String, String> texts, Set<String> unquoted, Coverage coverage) {
        Overrides overrides = coverage.overrides();
        Set<String> excluded = overrides.excludedPaths();
        Function<String, Lines> lines = perFile(
                texts, (path, text) -> unquoted.contains(path) ? Lines.of(text).blank() : Lines.of(text));
        Function<String, Fingerprints> fingerprints =
                perFile(texts, (path, text) -> new Fingerprints(path, text, !unquoted.contains(path)));
        List<ReportedFinding> findings = result.findings().stream()
                .filter(f -> overrides.severity(f) != Severity.OFF && !excluded.contains(f.path()))
                .distinct()
                .map(f -> new ReportedFinding(
                        f,
                        overrides.severity(f),
                        lines.apply(f.path()),
                        fingerprints.apply(f.path()).of(f)))
                .sorted(ReportedFinding.ORDER)
                .toList();
        List<ReportedSite> sites = result.sites().stream()
                .filter(site -> !excluded.contains(site.path()))
                .distinct()
                .map(site -> new ReportedSite(site, lines.apply(site.path())))
                .sorted(ReportedSite.ORDER)
                .toList();
        return new Report(findings, List.of(), List.of(), sites, coverage);
    }

    /** Adds the entry points. {@code texts} holds the text of each file by its path. */
    public Report withEntryPoints(List<ReportedEntryPoint> found, Map<String, String> texts) {
        Function<String, Lines> lines = perFile(texts, (path, text) -> Lines.of(text));
        return new Report(
                findings,
                baselined,
                stale,
                sites,
                coverage,
                found.stream()
                        .map(each -> EntryPointRow.of(each, lines.apply(each.path())))
                        .toList(),
                steps,
                outdated);
    }

    public Report withNote(String note) {
        return new Report(findings, baselined, stale, sites, coverage.withNote(note), entryPoints, steps, outdated);
    }

    public Report withSteps(List<JobStep> found) {
        return new Report(findings, baselined, stale, sites, coverage, entryPoints, found, outdated);
    }

    /** Returns the findings, without those that only decide the severity of others until a baseline is applied. */
    public List<ReportedFinding> shown() {
        return findings.stream()
                .filter(each -> !FollowedLinks.isHidden(each.finding()))
                .toList();
    }

    /** Returns the baseline that suppresses all findings. */
    public Baseline toBaseline() {
        return new BaselineMatcher(Baseline.empty(), UnaryOperator.identity(), SourceView.NONE)
                .updated(
                        Baseline.empty(),
                        entry -> true,
                        shown().stream().map(ReportedFinding::fingerprint).toList());
    }

    /** Returns a matcher that has been given these findings. */
    public BaselineMatcher match(Baseline baseline, SourceView view) {
        BaselineMatcher matcher = new BaselineMatcher(baseline, UnaryOperator.identity(), view);
        matcher.remaining(FollowedLinks.toMatch(findings, ReportedFinding::finding), ReportedFinding::fingerprint);
        return matcher;
    }

    /** Suppresses the findings of a baseline that are where it lists them. */
    public Report suppressing(Baseline baseline) {
        return suppressing(baseline, SourceView.NONE);
    }

    /** Suppresses the findings of a baseline. All its unmatched entries are stale, whichever files were checked. */
    public Report suppressing(Baseline baseline, SourceView view) {
        BaselineMatcher matcher = new BaselineMatcher(baseline, UnaryOperator.identity(), view);
        List<ReportedFinding> remaining = matcher.remaining(
                FollowedLinks.toMatch(findings, ReportedFinding::finding), ReportedFinding::fingerprint);
        Set<ReportedFinding> open = new HashSet<>(remaining);
        List<ReportedFinding> suppressed = Stream.concat(
                        baselined.stream(), shown().stream().filter(each -> !open.contains(each)))
                .toList();
        return new Report(
                shown(remaining, matcher),
                suppressed,
                matcher.stale().entries(),
                sites,
                coverage,
                entryPoints,
                steps,
                matcher.moved().plus(matcher.old()));
    }

    /** Returns the findings to show, given those that the matcher has left. */
    private static List<ReportedFinding> shown(List<ReportedFinding> remaining, BaselineMatcher matcher) {
        Set<String> failing = FollowedLinks.failing(remaining.stream()
                .filter(each -> each.severity() == Severity.ERROR)
                .map(ReportedFinding::finding));
        return remaining.stream()
                .filter(each -> !FollowedLinks.isHidden(each.finding()))
                .map(each -> new ReportedFinding(
                        matcher.explained(each.finding()),
                        matcher.isAcceptedElsewhere(each.finding(), failing) ? Severity.WARNING : each.severity(),
                        each.lines(),
                        each.fingerprint()))
                .toList();
    }

    /** Keeps only some of the findings that no baseline suppresses. */
    public Report filter(Predicate<ReportedFinding> wanted) {
        return new Report(
                findings.stream().filter(wanted).toList(),
                baselined,
                stale,
                sites,
                coverage,
                entryPoints,
                steps,
                outdated);
    }

    public Report adding(List<ReportedFinding> more) {
        List<ReportedFinding> all = Stream.concat(findings.stream(), more.stream())
                .distinct()
                .sorted(ReportedFinding.ORDER)
                .toList();
        return new Report(all, baselined, stale, sites, coverage, entryPoints, steps, outdated);
    }

    /** Returns a copy with the baseline entries that pruning would remove, and those that it would rewrite. */
    public Report withEntriesToPrune(List<BaselineEntry> removed, Baseline rewritten) {
        return new Report(findings, baselined, removed, sites, coverage, entryPoints, steps, rewritten);
    }

    /** Whether nothing was read and there is nothing to print. */
    public boolean isEmpty() {
        return coverage.nothing()
                && coverage.opaque().isEmpty()
                && coverage.notes().isEmpty()
                && findings.isEmpty()
                && stale.isEmpty()
                && outdated.entries().isEmpty();
    }

    public long errors() {
        return count(Severity.ERROR);
    }

    public long warnings() {
        return count(Severity.WARNING);
    }

    /** Counts the writes by status. A statement that writes several tables counts once, with its worst status. */
    public Map<WriteStatus, Long> writes() {
        WriteVerdicts verdicts = new WriteVerdicts(this);
        Map<WriteStatus, Long> counts = new EnumMap<>(WriteStatus.class);
        WriteStatus worst = WriteStatus.OLD;
        for (int i = 0; i < sites.size(); i++) {
            WriteSite site = sites.get(i).site();
            WriteStatus status = verdicts.of(site).status();
            worst = status.compareTo(worst) > 0 ? status : worst;
            WriteSite next = i + 1 < sites.size() ? sites.get(i + 1).site() : null;
            if (next == null || next.start() != site.start() || !next.path().equals(site.path())) {
                counts.merge(worst, 1L, Long::sum);
                worst = WriteStatus.OLD;
            }
        }
        return counts;
    }

    private long count(Severity severity) {
        return findings.stream().filter(f -> f.severity() == severity).count();
    }

    private static <T> Function<String, T> perFile(Map<String, String> texts, BiFunction<String, String, T> compute) {
        Map<String, T> cache = new HashMap<>();
        return path -> cache.computeIfAbsent(path, key -> compute.apply(key, texts.getOrDefault(key, "")));
    }
}
