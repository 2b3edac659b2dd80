package dev.fencing.report;

import dev.fencing.baseline.Fingerprint;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.sqlrules.allowance.AssumptionOffer;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A finding with its configured severity, its file's lines and its fingerprint.
 *
 * @param repeats the other findings of its file that it stands for; {@link #equals} ignores them
 * @param offers the assumptions that would settle it
 * @param followers the findings that only follow from it, and are shown as its related places
 */
public record ReportedFinding(
        Finding finding,
        Severity severity,
        Lines lines,
        Fingerprint fingerprint,
        List<ReportedFinding> repeats,
        List<AssumptionOffer> offers,
        List<ReportedFinding> followers) {

    static final Comparator<ReportedFinding> ORDER = Comparator.comparing(
                    (ReportedFinding f) -> f.finding().path())
            .thenComparingInt(f -> f.finding().start())
            .thenComparing(ReportedFinding::rule)
            .thenComparing(f -> f.finding().table().orElse(""))
            .thenComparing(f -> f.finding().message());

    public ReportedFinding {
        repeats = List.copyOf(repeats);
    }

    /** Creates a finding that stands for no other. */
    public ReportedFinding(Finding finding, Severity severity, Lines lines, Fingerprint fingerprint) {
        this(finding, severity, lines, fingerprint, List.of(), List.of(), List.of());
    }

    public Rule rule() {
        return finding.rule();
    }

    public ReportedFinding explained(Finding reworded, List<AssumptionOffer> settling) {
        return new ReportedFinding(reworded, severity, lines, fingerprint, repeats, settling, followers);
    }

    public Stream<ReportedFinding> withFollowers() {
        return Stream.concat(Stream.of(this), followers.stream());
    }

    public Place place() {
        return Place.of(finding.path(), lines, finding.start(), Math.max(finding.start(), finding.end()));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReportedFinding reported
                && finding.equals(reported.finding)
                && severity == reported.severity
                && fingerprint.equals(reported.fingerprint);
    }

    @Override
    public int hashCode() {
        return finding.hashCode();
    }
}
