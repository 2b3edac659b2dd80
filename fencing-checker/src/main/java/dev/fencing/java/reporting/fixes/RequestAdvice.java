package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the advice to take a claim's epoch in code that only web requests and non-job writers reach. An admin's
 * request has no claim, so its write needs {@code @NonJobWriter}.
 */
public record RequestAdvice(CallGraph graph, Declarations declarations) {

    /** Returns a finding in a member with that advice, if it applies. */
    public Optional<Finding> apply(Finding finding, Member member) {
        boolean asksForEpoch = (finding.rule() == Rule.UnfencedWrite || finding.rule() == Rule.EpochNotFromClaim)
                && finding.evidence().paths().isEmpty()
                && finding.fixKind() == FixKind.TAKE_EPOCH;
        List<FencedTable> tables = finding
                .table()
                .map(name -> declarations.fenced(Names.table(name)).stream().toList())
                .orElse(declarations.fenced())
                .stream()
                .filter(FencedTable::hasEpochColumn)
                .toList();
        if (!asksForEpoch || tables.isEmpty()) {
            return Optional.empty();
        }
        Initiators initiators = Initiators.of(graph);
        String callers;
        if (initiators.areOnly(Initiators.Kind.REQUEST, member)) {
            callers = Initiators.ONLY_REQUESTS;
        } else if (finding.rule() == Rule.UnfencedWrite
                && !JobCode.isNonJobWriter(member)
                && initiators.areRequestsOrWriters(member, tables.get(0).name())) {
            callers = "Only non-job writers reach this code, and they have no claim. ";
        } else {
            return Optional.empty();
        }
        return Optional.of(finding.saying(finding.message(), callers + advice(finding, member, tables)));
    }

    private String advice(Finding finding, Member member, List<FencedTable> tables) {
        String annotation = PathMessages.language(member)
                .nonJobWriter(tables.size() == 1 ? tables.get(0).name().toString() : "…");
        return finding.rule() == Rule.UnfencedWrite
                ? Names.capitalize(
                                new WriterAdvice(graph, PathMessages.language(member)).inPlace(member, tables.get(0)))
                        + ", and leave the epoch column unchanged."
                : "Give them a method of their own that leaves the epoch column unchanged, and annotate it with "
                        + annotation + ".";
    }
}
