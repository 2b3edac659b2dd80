package dev.fencing.report;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.finding.WriteSite;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Derives the status of each write from the findings about it, after the baseline and the severities are applied. */
final class WriteVerdicts {

    static final String NO_EPOCH_COLUMN = "The table has no epoch column.";

    private static final Set<Rule> UNPROVED = EnumSet.of(
            Rule.UnverifiableWrite,
            Rule.UnverifiableSql,
            Rule.UnverifiableEpoch,
            Rule.UnparsableSql,
            Rule.UnreadInput,
            Rule.UnproxiedJob,
            Rule.MutableFencedEntity);

    /** A status with its reason. */
    record Verdict(WriteStatus status, String note) {}

    private record Position(String path, int start) {}

    private record RuleInFile(String path, String rule) {}

    private final Coverage coverage;
    private final Map<Position, Map<String, Verdict>> atWrites = new HashMap<>();
    private final Map<RuleInFile, Verdict> besideWrites = new HashMap<>();
    private final Map<RuleInFile, Verdict> anywhere = new HashMap<>();

    WriteVerdicts(Report report) {
        this.coverage = report.coverage();
        report.sites().stream()
                .map(ReportedSite::site)
                .filter(site -> site.status() == WriteSite.Status.VIOLATING)
                .forEach(site -> atWrites.put(new Position(site.path(), site.start()), new HashMap<>(2)));
        report.baselined().forEach(each -> add(each.finding(), WriteStatus.BASELINED));
        report.findings().stream()
                .flatMap(ReportedFinding::withFollowers)
                .flatMap(each -> Stream.concat(Stream.of(each), each.repeats().stream()))
                .forEach(each -> add(
                        each.finding(),
                        UNPROVED.contains(each.rule()) ? WriteStatus.UNVERIFIED : WriteStatus.VIOLATING));
    }

    Verdict of(WriteSite site) {
        return switch (site.status()) {
            case FENCED ->
                coverage.withoutEpochColumn().contains(site.table())
                        ? new Verdict(WriteStatus.UNVERIFIED, NO_EPOCH_COLUMN)
                        : new Verdict(site.isAssumed() ? WriteStatus.ASSUMED : WriteStatus.FENCED, site.note());
            case ALLOWED -> new Verdict(WriteStatus.ALLOWED, site.note());
            case OLD -> new Verdict(WriteStatus.OLD, site.note());
            case VIOLATING -> violation(site);
        };
    }

    /**
     * Most findings are at their write. Others are at a constant, a binding or an invalid allowance, or represent
     * several writes. Then the worst of the closest candidates decides.
     */
    private Verdict violation(WriteSite site) {
        if (coverage.overrides().severities().get(site.note()) == Severity.OFF) {
            return new Verdict(WriteStatus.UNVERIFIED, site.note() + " is turned off.");
        }
        Map<String, Verdict> here = atWrites.getOrDefault(new Position(site.path(), site.start()), Map.of());
        RuleInFile rule = new RuleInFile(site.path(), site.note());
        return Stream.of(
                        here.get(site.table()),
                        here.get(""),
                        besideWrites.get(rule),
                        besideWrites.get(new RuleInFile(site.path(), Rule.InvalidAllowance.id())),
                        anywhere.get(rule))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(new Verdict(WriteStatus.UNVERIFIED, site.note()));
    }

    private void add(Finding finding, WriteStatus status) {
        Verdict verdict = new Verdict(status, finding.rule().id());
        RuleInFile rule = new RuleInFile(finding.path(), finding.rule().id());
        anywhere.merge(rule, verdict, WriteVerdicts::worse);
        Map<String, Verdict> here = atWrites.get(new Position(finding.path(), finding.start()));
        if (here == null) {
            besideWrites.merge(rule, verdict, WriteVerdicts::worse);
        } else {
            here.merge(finding.table().orElse(""), verdict, WriteVerdicts::worse);
        }
    }

    private static Verdict worse(Verdict one, Verdict other) {
        return one.status().compareTo(other.status()) >= 0 ? one : other;
    }
}
