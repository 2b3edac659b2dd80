package dev.fencing.java.claims.jobrows;

import dev.fencing.finding.EarlierReports;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.PassedConstants;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.earlier.EarlierClaimReports;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.scope.BranchPositions;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports a worker that calls a {@code @NonJobWriter} of a claim table. Such a writer compares no epoch, so a stale
 * worker could change its successor's row through it. So could a watchdog, which ends the jobs that it has seen
 * earlier.
 *
 * <pre>{@code
 * Job job = jobs.claim();
 * if (!process(job)) admin.cancel(job.id());   // reported: cancel is a @NonJobWriter
 * }</pre>
 *
 * <p>An operator means to end whichever claim the job has, while a worker may end only its own. The search goes up from
 * each writer that may change a held row, and reports the nearest call by a worker. A writer whose SQL cannot be
 * examined within the budget counts as one that changes such a row.
 */
public final class WorkerCallCheck {

    private static final ClaimSteps.Search<Boolean> CHANGES_HELD_ROWS =
            (statements, text, context) -> List.of(statements.changesHeldRows(text, context));
    private static final ClaimSteps.Search<Boolean> ENDS_ANY_CLAIM =
            (statements, text, context) -> List.of(statements.endsAnyClaimOfKey(text, context));

    private final CallGraph graph;
    private final Declarations declarations;
    private final DeclaredSql declared;
    private final ClaimSteps steps;
    private final MethodSummaries summaries;
    private final JobChanges entities;

    private record Call(Links.Link link, TableName table, boolean isWatchdog) {}

    private @Nullable Map<Member, List<Call>> calls;
    private @Nullable Set<Member> claiming;

    public WorkerCallCheck(
            DeclaredSql declared,
            Declarations declarations,
            EntityQueries queries,
            MethodSummaries summaries,
            JobChanges entities) {
        this.entities = entities;
        this.graph = CallGraph.of(declared.module());
        this.declarations = declarations;
        this.declared = declared;
        this.steps = new ClaimSteps(declared, declarations, queries, summaries);
        this.summaries = summaries;
    }

    public void check(SourceFile file, FileFindings findings) {
        if (declarations.claims().isEmpty() || calls().isEmpty()) {
            return;
        }
        for (Member member : graph.members(file)) {
            for (Call call : calls().getOrDefault(member, List.of())) {
                String what = " calls " + call.link().callee().method().name() + ", which changes " + call.table()
                        + " as a @NonJobWriter. ";
                Problem problem = new Problem(
                        Rule.UnfencedAcknowledgement,
                        call.link().call().span(),
                        Optional.of(call.table().toString()),
                        call.isWatchdog()
                                ? "This background task" + what
                                        + "The job may have a new holder since the task has selected it."
                                : "This worker" + what + "A stale worker would change its successor's row.",
                        Optional.of(
                                call.isWatchdog()
                                        ? "Give the task a statement of its own, which repeats the test for expiry in its condition."
                                        : "Give the worker a statement of its own that compares the claim's epoch, and test its count."));
                Optional<EarlierReports> earlier = EarlierClaimReports.ofWriterCall(
                        graph.module(), call.link().callee(), call.table(), each -> uses(each, CHANGES_HELD_ROWS));
                findings.add(findings.allowances(member), problem.in(file).replacing(earlier));
            }
        }
    }

    private Map<Member, List<Call>> calls() {
        if (calls == null) {
            List<Call> found = new ArrayList<>();
            List<Member> annotated = graph.module().files().stream()
                    .filter(file -> SourceText.contains(file, "NonJobWriter"))
                    .flatMap(file -> graph.members(file).stream())
                    .toList();
            for (ClaimTable table : declarations.claims()) {
                List<Member> writers = annotated.stream()
                        .filter(each -> new MemberRoles(graph.module())
                                .nonJobTables(each).keySet().stream().anyMatch(table.name()::matches))
                        // The annotation of a class is also on methods that only read, or that need no such freedom.
                        .filter(each -> !JobCode.of(graph.module()).hasClaim(each) && has(each, CHANGES_HELD_ROWS))
                        .toList();
                nearest(writers, this::isOfWorker).forEach(link -> found.add(new Call(link, table.name(), false)));
                List<Member> ending = writers.stream()
                        .filter(each -> has(each, ENDS_ANY_CLAIM))
                        .toList();
                nearest(ending, link -> isOfWorker(link) || isOfTimer(link)).stream()
                        .filter(link -> !isOfWorker(link))
                        .forEach(link -> found.add(new Call(link, table.name(), true)));
            }
            calls = found.stream()
                    .collect(Collectors.groupingBy(each -> each.link().caller()));
        }
        return calls;
    }

    /** Returns the first call that passes a test on each way up from some methods. */
    private List<Links.Link> nearest(List<Member> writers, Predicate<Links.Link> test) {
        List<Links.Link> found = new ArrayList<>();
        Worklist<Member> pending = Worklist.of(writers);
        for (Member callee : pending) {
            for (Links.Link link : Links.of(graph).to(callee)) {
                if (test.test(link)) {
                    found.add(link);
                } else {
                    pending.add(link.caller());
                }
            }
        }
        return found;
    }

    private boolean isOfWorker(Links.Link link) {
        return JobCode.of(graph.module()).holdsClaimAt(link.caller(), link.call()) || followsWork(link);
    }

    private boolean isOfTimer(Links.Link link) {
        JobCode jobs = JobCode.of(graph.module());
        return Stream.of(jobs.calledAs(link.caller()), jobs.at(graph.body(link.caller()), link.call()))
                .flatMap(Optional::stream)
                .anyMatch(kind -> kind == JobCode.Kind.SCHEDULED || kind == JobCode.Kind.LOOP);
    }

    /**
     * A method that has run a job, and then reacts to its outcome, can be as stale as the callee that held the claim.
     */
    private boolean followsWork(Links.Link link) {
        if (claiming == null) {
            claiming = Links.of(graph)
                    .above(graph.inFilesWith("ClaimStatement")
                            .filter(each ->
                                    graph.module().methods().callee(each).claims()));
        }
        Set<Member> workers = claiming;
        if (!workers.contains(link.caller()) || JobCode.isNonJobWriter(link.caller())) {
            return false;
        }
        Span call = link.call().span();
        return Links.of(graph).from(link.caller()).stream()
                .filter(work -> workers.contains(work.callee()))
                .map(work -> work.call().span())
                .filter(work -> work.end() < call.end())
                // A dispatcher of commands runs a job in one branch, and cancels one in another.
                .anyMatch(work -> !BranchPositions.areAlternatives(
                        graph.body(link.caller()).syntax(), work, call));
    }

    private boolean has(Member member, ClaimSteps.Search<Boolean> search) {
        if (entities.allIn(member)
                .flatMap(each -> each.found().stream())
                .flatMap(each -> steps.in(each, search))
                .anyMatch(changes -> changes)) {
            return true;
        }
        return Budget.separately(() -> uses(member, search).findAny().isPresent())
                .orElse(true);
    }

    private Stream<SqlUse> uses(Member member, ClaimSteps.Search<Boolean> search) {
        Callee callee = graph.module().methods().callee(member);
        return Stream.concat(
                declared.uses(callee).stream()
                        .filter(use -> steps.in(
                                        use, PassedConstants.of(graph.module()).contextOf(member, use), search)
                                .anyMatch(found -> found)),
                summaries.body(callee).stream()
                        .flatMap(body -> body.uses().stream()
                                .filter(use -> steps.in(use, StatementContext.of(body, use), search)
                                        .anyMatch(found -> found))));
    }
}
