package dev.fencing.code.checks.claims;

import dev.fencing.budget.Budget;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.file.DeclaredSql;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.summary.ClaimContext;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteContext;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports a worker that calls a {@code @NonJobWriter} of a claim table. Such a writer compares no epoch, so a stale
 * worker could change its successor's row through it.
 */
public final class WorkerCallCheck {

    private final CallGraph graph;
    private final Declarations declarations;
    private final DeclaredSql declared;
    private final ClaimSteps steps;
    private final MethodSummaries summaries;

    /** The table that each member changes without an epoch, itself or through its callees. */
    private @Nullable Map<Member, TableName> reaching;

    public WorkerCallCheck(
            DeclaredSql declared, Declarations declarations, EntityQueries queries, MethodSummaries summaries) {
        this.graph = CallGraph.of(declared.module());
        this.declarations = declarations;
        this.declared = declared;
        this.steps = new ClaimSteps(declared, declarations, queries, summaries);
        this.summaries = summaries;
    }

    public void check(SourceFile file, FileFindings findings) {
        if (declarations.claims().isEmpty() || reaching().isEmpty()) {
            return;
        }
        JobCode jobs = JobCode.of(graph.module());
        for (Member member : graph.members(file)) {
            for (Links.Link link :
                    reaching().containsKey(member) ? Links.of(graph).from(member) : List.<Links.Link>of()) {
                TableName table = reaching().get(link.callee());
                // A callee that has the claim itself gets the finding.
                if (table != null
                        && !jobs.hasClaim(link.callee())
                        && (jobs.hasClaim(member)
                                || jobs.at(graph.body(member), link.call())
                                        .filter(kind -> kind == JobCode.Kind.CLAIM_HOLDER)
                                        .isPresent())) {
                    findings.add(
                            member,
                            Rule.UnfencedAcknowledgement,
                            link.call().span(),
                            table,
                            "This worker calls " + link.callee().method().name() + ", which changes " + table
                                    + " as a @NonJobWriter. A stale worker would change its successor's row.",
                            "Give the worker a statement of its own that compares the claim's epoch, and test its count.");
                }
            }
        }
    }

    private Map<Member, TableName> reaching() {
        if (reaching == null) {
            Map<Member, TableName> found = new HashMap<>();
            List<Member> annotated = graph.module().files().stream()
                    .filter(file -> SourceText.contains(file, "NonJobWriter"))
                    .flatMap(file -> graph.members(file).stream())
                    .toList();
            for (ClaimTable table : declarations.claims()) {
                List<Member> writers = annotated.stream()
                        .filter(each -> new Roles(graph.module())
                                .nonJobTables(each).keySet().stream().anyMatch(table.name()::matches))
                        .filter(this::changesHeldRows)
                        .toList();
                if (!writers.isEmpty()) {
                    Links.of(graph)
                            .above(
                                    writers.stream(),
                                    each -> !JobCode.of(graph.module()).hasClaim(each))
                            .forEach(each -> found.putIfAbsent(each, table.name()));
                }
            }
            reaching = found;
        }
        return reaching;
    }

    /** The annotation of a class is also on methods that only read, or that need no such freedom. */
    private boolean changesHeldRows(Member member) {
        Callee callee = graph.module().methods().callee(member);
        ClaimSteps.Search<Boolean> search =
                (statements, text, context) -> List.of(statements.changesHeldRows(text, context));
        return Budget.separately(() -> Stream.concat(
                                declared.uses(callee).stream().flatMap(use -> steps.in(use, WriteContext.NONE, search)),
                                summaries.body(callee).stream()
                                        .flatMap(body -> body.uses().stream()
                                                .flatMap(use -> steps.in(
                                                        use, ClaimContext.of(body, use, WriteContext.NONE), search))))
                        .anyMatch(changes -> changes))
                .orElse(true);
    }
}
