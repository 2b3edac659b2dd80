package dev.fencing.report;

import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Severity;
import dev.fencing.rule.WriteSite;
import dev.fencing.sql.Chars;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * All that one check has to say, in an order that depends on nothing but the files: by path, then by place.
 *
 * @param findings what is wrong and not held back
 * @param heldBack what a baseline holds back
 * @param stale what the baseline holds back and is no longer there
 * @param sites every write to a declared table
 */
public record Report(
        List<ReportedFinding> findings,
        List<ReportedFinding> heldBack,
        List<BaselineEntry> stale,
        List<ReportedSite> sites,
        Coverage coverage) {

    public Report {
        findings = List.copyOf(findings);
        heldBack = List.copyOf(heldBack);
        stale = List.copyOf(stale);
        sites = List.copyOf(sites);
    }

    /**
     * The report of a check without a baseline.
     *
     * @param texts the text of each file that the result names, by its path
     */
    public static Report of(CheckResult result, Map<String, ? extends CharSequence> texts, Coverage coverage) {
        Map<String, Lines> lines = new HashMap<>();
        Map<String, Fingerprints> fingerprints = new HashMap<>();
        List<ReportedFinding> findings = result.findings().stream()
                .filter(f -> f.rule().defaultSeverity() != Severity.OFF)
                .distinct()
                .map(f -> located(f, text(f.path(), texts), lines, fingerprints))
                .sorted(ReportedFinding.ORDER)
                .toList();
        List<ReportedSite> sites = result.sites().stream()
                .distinct()
                .map(s -> new ReportedSite(s, lines.computeIfAbsent(s.path(), path -> Lines.of(text(path, texts)))))
                .sorted(ReportedSite.ORDER)
                .toList();
        return new Report(findings, List.of(), List.of(), sites, coverage);
    }

    /** Whether nothing was read and there is nothing to say of it. */
    public boolean isEmpty() {
        return coverage.nothing()
                && coverage.opaque().isEmpty()
                && coverage.notes().isEmpty()
                && findings.isEmpty()
                && stale.isEmpty();
    }

    public long errors() {
        return count(Severity.ERROR);
    }

    public long warnings() {
        return count(Severity.WARNING);
    }

    /** How many places write: one that may write any of several tables counts once. */
    public long writes() {
        return worstByPlace().size();
    }

    /** How many places write of which this is the worst that is to be said. */
    public long writes(WriteSite.Status status) {
        return worstByPlace().stream().filter(each -> each == status).count();
    }

    private List<WriteSite.Status> worstByPlace() {
        List<WriteSite.Status> worst = new ArrayList<>();
        WriteSite previous = null;
        for (ReportedSite reported : sites) {
            WriteSite site = reported.site();
            if (previous == null
                    || previous.start() != site.start()
                    || !previous.path().equals(site.path())) {
                worst.add(site.status());
            } else if (site.status().compareTo(worst.get(worst.size() - 1)) > 0) {
                worst.set(worst.size() - 1, site.status());
            }
            previous = site;
        }
        return worst;
    }

    private long count(Severity severity) {
        return findings.stream().filter(f -> f.severity() == severity).count();
    }

    private static ReportedFinding located(
            Finding finding, Chars text, Map<String, Lines> lines, Map<String, Fingerprints> fingerprints) {
        String path = finding.path();
        return new ReportedFinding(
                finding,
                finding.rule().defaultSeverity(),
                Place.of(
                        path,
                        lines.computeIfAbsent(path, p -> Lines.of(text)),
                        finding.start(),
                        Math.max(finding.start(), finding.end())),
                fingerprints
                        .computeIfAbsent(path, p -> new Fingerprints(p, text))
                        .of(finding),
                LegacyFingerprints.of(finding, text),
                LegacyFingerprints.candidates(finding, text));
    }

    private static Chars text(String path, Map<String, ? extends CharSequence> texts) {
        CharSequence text = texts.get(path);
        return Chars.of(text == null ? "" : text);
    }
}
