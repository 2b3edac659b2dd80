package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobStarts;
import dev.fencing.java.jobs.execution.JobStarts.Opener;
import dev.fencing.java.jobs.execution.JobStarts.Start;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.RuntimePresence;
import dev.fencing.java.jobs.execution.SpringPresence;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.reporting.fixes.JobAdvice;
import dev.fencing.java.reporting.fixes.OrmMessages;
import dev.fencing.java.reporting.fixes.PathMessages;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that each Spring job starts through its proxy and outside any transaction, and runs the other checks of jobs
 * that need only the call graph.
 */
public final class JobStartCheck {

    private final OrmAnalysis orm;
    private final Paths paths;
    private final CallGraph graph;
    private final FencedJobMethods jobs;
    private final JobStarts starts;
    private final BypassedProxyCheck proxies;
    private final LostUpdateCheck lostUpdates;
    private final LostWorkCheck lostWork;
    private final MergedTransactionsCheck merged;
    private final AfterCommitCheck afterCommit;
    private final boolean hasWriters;
    private final boolean isNeeded;

    public JobStartCheck(OrmAnalysis orm, Paths paths, MethodWrites writes, ClaimAnalysis claims) {
        this.orm = orm;
        this.paths = paths;
        this.graph = orm.graph();
        this.jobs = new FencedJobMethods(graph);
        this.starts = new JobStarts(graph);
        this.proxies = new BypassedProxyCheck(orm, paths, starts);
        this.lostUpdates = new LostUpdateCheck(orm, paths, writes, claims);
        this.lostWork = new LostWorkCheck(graph);
        this.merged = new MergedTransactionsCheck(graph);
        this.afterCommit = new AfterCommitCheck(graph, starts, claims.spring());
        this.hasWriters =
                graph.module().files().stream().anyMatch(file -> file.text().contains("NonJobWriter"));
        // A module can start another module's job without naming the runtime.
        this.isNeeded = graph.module().files().stream().anyMatch(file -> ThreadTransactions.isUsedIn(file.text()))
                || (orm.hasTransactionFence() && graph.module().classPath().exists(FencingRuntime.JOBS));
    }

    /** Whether files without SQL must be checked too. */
    public boolean isNeeded() {
        return isNeeded;
    }

    public void check(SourceFile file, FileFindings findings) {
        if (isNeeded
                || (orm.hasTransactionFence() && !orm.declarations().claims().isEmpty())) {
            graph.members(file).forEach(member -> lostUpdates.check(member, findings));
        }
        if (SourceText.contains(file, "CurrentJob") && orm.hasEpochFence()) {
            graph.members(file).forEach(member -> new CurrentJobCheck(graph).check(member, findings));
        }
        if (isNeeded || hasWriters) {
            new ProxyMemberCheck(graph).check(file, findings);
        }
        for (Member member : isNeeded ? graph.members(file) : List.<Member>of()) {
            jobs.annotation(member).ifPresent(annotation -> checkProxy(member, annotation, findings));
            checkRuntime(member, findings);
            proxies.check(member, findings);
            JobSettings.of(graph, member).ifPresent(job -> checkDeclaration(job, findings));

            if (graph.isIndexed(member) && !starts.mayStart(member)) {
                continue;
            }
            TypedBody body = graph.body(member);
            for (Expression.Call call : body.syntax().calls()) {
                starts.opener(body, call)
                        .flatMap(opener -> starts.by(body, call).map(start -> inTransaction(body, call, opener, start)))
                        .or(() -> afterCommit.check(body, call))
                        .ifPresent(problem -> findings.put(problem.in(file)));
            }
        }
    }

    /** Returns the files of the jobs whose proxy a call bypasses, once its file has been checked. */
    public List<String> bypassedAt(Member caller, int start) {
        return proxies.bypassedAt(caller, start);
    }

    private void checkDeclaration(JobSettings job, FileFindings findings) {
        Member member = job.member();
        Stream.of(merged.check(job), new JobNameCheck(graph).check(job), lostWork.check(job), afterCommit.check(job))
                .flatMap(Optional::stream)
                .forEach(problem -> findings.put(problem.in(member.in().file())));
        new InvalidJobCheck(graph, job).refusal().ifPresent(refusal -> {
            String message = "The @FencedJob " + member.sourceName() + " stops the application at startup, because "
                    + refusal.reason();
            Set<FencedTable> tables = paths.tables(member).isEmpty() ? withPredicate(member) : paths.tables(member);
            Rule rule = refusal.isCertain() ? Rule.InvalidJob : Rule.UnproxiedJob;
            JobProblem problem = new JobProblem(member, rule, job.span(), message, refusal.fix());
            problem.report(
                    refusal.isCertain() ? tables : Set.of(), ". It is therefore no valid job, but writes", findings);
            if (refusal.isCertain()) {
                BypassedJobs.of(graph.module()).add(member, member, job.span(), Rule.UnfencedWrite);
            }
        });
    }

    /** A write with the epoch predicate has no paths, because it is fenced whoever runs it. */
    private Set<FencedTable> withPredicate(Member job) {
        return Links.of(graph).below(List.of(job)).stream()
                .flatMap(member -> new MemberRoles(graph.module()).fencedWrite(member).stream())
                .flatMap(named -> orm.declarations().fenced().stream()
                        .filter(table -> named.isEmpty() || named.stream().anyMatch(table.name()::matches)))
                .filter(FencedTable::hasEpochColumn)
                .collect(Collectors.toSet());
    }

    private void checkRuntime(Member job, FileFindings findings) {
        if (job.hasBody() && jobs.isJob(job)) {
            RuntimePresence.of(graph.module())
                    .missingFor(job)
                    .ifPresent(application -> reportMissingRuntime(job, application, findings));
        }
    }

    private void reportMissingRuntime(Member job, String application, FileFindings findings) {
        Span at = jobs.annotation(job)
                .filter(job.method().annotations()::contains)
                .map(Annotation::span)
                .orElse(job.method().span());
        String message = "The @FencedJob " + job.sourceName() + " takes no lease, because the application "
                + application + " lacks the runtime outside its tests.";
        String fix = "Add the dependency dev.fencing:fencing-runtime-core to that application.";
        findings.put(
                new Problem(Rule.UnfencedWrite, at, message, fix).in(job.in().file()));
        BypassedJobs.of(graph.module()).add(job, job, at, Rule.UnfencedWrite);
    }

    private void checkProxy(Member job, Annotation annotation, FileFindings findings) {
        if (jobs.canBeProxied(job)) {
            return;
        }
        String message = "No proxy can intercept the @FencedJob " + job.sourceName() + ", so it never takes its lease";
        String fix = OrmMessages.allowProxy(job, graph);
        Problem warning = new Problem(Rule.UnproxiedJob, annotation.span(), message + ".", fix);
        // A write that has paths is reported by them. Without Spring, the annotation merely does nothing.
        if (SpringPresence.of(graph).isAbsent(job) || !paths.tables(job).isEmpty()) {
            findings.put(warning.in(job.in().file()));
            return;
        }
        Set<FencedTable> tables = withPredicate(job);
        if (tables.isEmpty() && !jobs.isOfMigration(job)) {
            // The runtime refuses such a bean, so the application does not start.
            findings.put(warning.severe().in(job.in().file()));
            return;
        }
        new JobProblem(job, Rule.UnproxiedJob, annotation.span(), message, fix).report(tables, ". It writes", findings);
    }

    private Problem inTransaction(TypedBody body, Expression.Call call, Opener opener, Start start) {
        Member member = body.member();
        boolean here = start.member().equals(member);
        String job = start.call()
                .map(name -> name + (here ? "" : " in " + start.member().sourceName()))
                .orElse("The @FencedJob " + start.member().sourceName());
        String transaction = switch (opener) {
            case METHOD_ANNOTATION -> "the transaction of this @Transactional method";
            case CLASS_ANNOTATION -> "the transaction that @Transactional on the class opens";
            case TEMPLATE -> "the transaction of a TransactionTemplate";
            case STEP -> "the transaction of a Spring Batch step";
            case JOB -> "a fenced transaction";
        };
        // A job that does several transactions, or is called by the method, cannot become the annotation.
        Optional<String> annotate = start.call()
                .filter(name -> here && name.equals("runIfFree"))
                .map(any -> new JobAdvice(graph).replaceRunIfFree(member));
        String fix = switch (opener) {
            case METHOD_ANNOTATION ->
                annotate.orElse("remove @Transactional from the method"
                        + (hasTransactionalClass(member) ? " and its class." : "."));
            case CLASS_ANNOTATION ->
                annotate.orElse("annotate the method with @Transactional(propagation = Propagation.NOT_SUPPORTED).");
            case TEMPLATE -> "start the job after the template has returned.";
            case STEP ->
                "launch the whole batch job from a method with @FencedJob(transactions = FencedJob.Transactions.EACH),"
                        + " which fences every step.";
            case JOB -> "start it after this transaction.";
        };
        // Without a transaction of its own, such a listener is still in the one that has committed.
        boolean followsCommit = FrameworkCalls.of(graph).runsAfterTransaction(member)
                && opener == Opener.METHOD_ANNOTATION
                && !new PathMessages(graph).isAsynchronous(member);
        // Spring calls a lifecycle callback without the proxy that would open the transaction.
        boolean mayLackTransaction = (opener == Opener.METHOD_ANNOTATION || opener == Opener.CLASS_ANNOTATION)
                && graph.methodAnnotations(member).anyMatch(ThreadTransactions::isLifecycleCallback);
        boolean isCertain = !mayLackTransaction && starts.isCertain(body, call);
        String message = isCertain
                ? job + " starts inside " + transaction + ", so it throws IllegalStateException."
                : job + " may start inside " + transaction + ", and would then throw IllegalStateException.";
        Problem problem = new Problem(
                Rule.JobInTransaction,
                call.span(),
                message,
                followsCommit ? afterCommit.fix(start) : Names.capitalize(fix));
        // After a commit, Spring only logs the exception, so the lost work would go unnoticed.
        return isCertain || FrameworkCalls.of(graph).runsAfterTransaction(member) ? problem.severe() : problem;
    }

    private static boolean hasTransactionalClass(Member member) {
        return Trees.hasAnnotation(member.in().type().annotations(), TransactionApis.ANNOTATION);
    }
}
