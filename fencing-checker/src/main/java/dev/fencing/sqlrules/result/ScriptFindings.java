package dev.fencing.sqlrules.result;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.earlier.EarlierHashes;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.parse.Digests;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Turns the pending results of one script into findings and write sites. */
public final class ScriptFindings {

    /** A write that may reach more tables than this is listed once, with {@code *} as its table. */
    private static final int MAX_LISTED_TABLES = 3;

    private final ParsedScript script;
    private final Digests digests;
    private final EarlierHashes earlier;

    private ScriptFindings(ParsedScript script, List<PendingResult> results) {
        NavigableSet<Integer> starts = new TreeSet<>();
        results.stream().filter(PendingResult::isViolation).forEach(each -> starts.add(each.start()));
        this.script = script;
        this.digests = new Digests(script);
        this.earlier = new EarlierHashes(script, digests, starts);
    }

    /** Returns the findings in source order, and a site for every write. */
    public static CheckResult of(ParsedScript script, List<PendingResult> results, AllowanceEffects exemptions) {
        return new ScriptFindings(script, results).build(results, exemptions);
    }

    private CheckResult build(List<PendingResult> results, AllowanceEffects exemptions) {
        List<Finding> findings = new ArrayList<>(exemptions.findings());
        List<WriteSite> sites = new ArrayList<>();
        IdentityHashMap<Rule, Integer> summaryIndexes = new IdentityHashMap<>();
        for (PendingResult result : results) {
            Optional<String> allowedBecause =
                    Optional.ofNullable(exemptions.allowed().get(result));
            if (result.isViolation()
                    && allowedBecause.isEmpty()
                    && !exemptions.replaced().contains(result)) {
                Diagnostic diagnostic = result.diagnostic().orElseThrow();
                Integer summary =
                        diagnostic.isSummary() ? summaryIndexes.putIfAbsent(diagnostic.rule(), findings.size()) : null;
                if (summary == null) {
                    findings.add(finding(result));
                } else {
                    findings.set(summary, findings.get(summary).alsoCovering(finding(result)));
                }
            }
            result.kind().ifPresent(kind -> sites.addAll(sites(result, kind, allowedBecause)));
        }
        findings.sort(Comparator.comparingInt(Finding::start));
        return new CheckResult(findings, sites);
    }

    private Finding finding(PendingResult result) {
        Finding finding = result.diagnostic()
                .orElseThrow()
                .at(script.path(), result.start(), result.end(), result.table())
                .through(result.indirection());
        return result.extents().stream()
                .map(extent -> earlier.addTo(digests.of(extent), extent))
                .reduce(StatementDigest::and)
                .map(finding::about)
                .orElse(finding);
    }

    /** Returns one site for each table that the write may reach. */
    private List<WriteSite> sites(PendingResult result, String kind, Optional<String> allowedBecause) {
        WriteSite.Status status = allowedBecause.isPresent()
                ? WriteSite.Status.ALLOWED
                : result.isViolation() ? WriteSite.Status.VIOLATING : WriteSite.Status.FENCED;
        String note = allowedBecause
                .or(() -> result.diagnostic().map(each -> each.rule().id()))
                .orElse("");
        List<String> tables = result.tables().size() > MAX_LISTED_TABLES
                ? List.of("*")
                : result.tables().stream().map(TableName::toString).toList();
        return tables.stream()
                .map(table -> new WriteSite(
                                table,
                                kind,
                                script.path(),
                                result.start(),
                                status,
                                note,
                                result.indirection(),
                                result.setsEpoch())
                        .having(result.effect()))
                .toList();
    }
}
