package dev.fencing.code.checks.advice;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.library.RequestHandlers;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.Rule;
import dev.fencing.rule.result.Results;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces the advice to take a claim's epoch in code that only web requests reach. An admin's request has no claim, so
 * its write needs {@code @NonJobWriter}.
 */
public final class RequestAdvice {

    private final CallGraph graph;
    private final Declarations declarations;
    private final Map<Member, Boolean> onlyRequests = new HashMap<>();

    public RequestAdvice(CallGraph graph, Declarations declarations) {
        this.graph = graph;
        this.declarations = declarations;
    }

    public CheckResult apply(SourceFile file, CheckResult result) {
        return Results.map(result, finding -> advised(file, finding).orElse(finding));
    }

    private Optional<Finding> advised(SourceFile file, Finding finding) {
        boolean asksForEpoch = (finding.rule() == Rule.UnfencedWrite || finding.rule() == Rule.EpochNotFromClaim)
                && finding.paths().isEmpty()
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
        return graph.members(file).stream()
                .filter(member -> member.method().span().contains(new Span(finding.start(), finding.start())))
                .max(Comparator.comparingInt(member -> member.method().span().start()))
                .filter(member -> onlyRequests.computeIfAbsent(member, this::isOnlyInRequests))
                .map(member -> finding.saying(finding.message(), advice(finding, member, tables)));
    }

    private static String advice(Finding finding, Member member, List<FencedTable> tables) {
        String annotation = PathMessages.language(member)
                .nonJobWriter(tables.size() == 1 ? tables.get(0).name().toString() : "…", false);
        return "Only web requests reach this code, and they have no claim. "
                + (finding.rule() == Rule.UnfencedWrite
                        ? "Annotate " + PathMessages.name(member) + " with " + annotation
                                + ", and leave the epoch column unchanged."
                        : "Give them a method of their own that leaves the epoch column unchanged, and annotate it with "
                                + annotation + ".");
    }

    /** The search ends at the first caller that is job code, or that neither has callers nor handles requests. */
    private boolean isOnlyInRequests(Member start) {
        boolean hasHandler = false;
        Worklist<Member> pending = Worklist.of(List.of(start));
        for (Member member : pending) {
            // A mapper's @Delete has the name of a handler's annotation, but its method has no body.
            boolean isHandler =
                    member.hasBody() && graph.methodAnnotations(member).anyMatch(RequestHandlers::isHandler);
            List<CallGraph.Site> callers = graph.callers(member);
            if ((callers.isEmpty() && !isHandler)
                    || JobCode.of(graph.module()).of(member).isPresent()) {
                return false;
            }
            hasHandler |= isHandler;
            for (CallGraph.Site site : callers) {
                if (JobCode.covers(graph, site.caller(), site.call())) {
                    return false;
                }
                pending.add(site.caller());
            }
        }
        return hasHandler;
    }
}
