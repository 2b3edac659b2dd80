package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.models.async.AsyncOperators;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.PathReceivers;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.fixes.Initiators;
import dev.fencing.java.reporting.fixes.JobAdvice;
import dev.fencing.java.reporting.fixes.PathMessages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.BranchPositions;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reports {@code CurrentJob.execution().orElseThrow()} where a timer, a listener, a request or an asynchronous method
 * reaches it without a job, so that it throws. That is only {@code UnverifiableEpoch} if a condition or another
 * implementation may prevent it. Callers that are unknown are not reported.
 */
record CurrentJobCheck(CallGraph graph) {

    /**
     * Code that leads to the call of {@code CurrentJob}.
     *
     * @param receiver the class that {@code this} must have for that, or empty
     * @param isCertain whether the call always follows, once the member has reached that code
     * @param isConditional whether the member may skip that code
     */
    private record Step(Member member, String receiver, boolean isCertain, boolean isConditional) {}

    void check(Member member, FileFindings findings) {
        TypedBody body = graph.body(member);
        for (Expression.Call call : body.syntax().calls()) {
            if (asksForJob(body, call)
                    && isRequired(body, call)
                    && runsAsItsCaller(body, call, Placements.of(graph).of(member, call))) {
                startWithoutJob(new Step(member, "", true, BranchPositions.isConditional(body.syntax(), call)))
                        .ifPresent(start -> findings.put(finding(member, call, start)));
            }
        }
    }

    private static boolean asksForJob(TypedBody body, Expression.Call call) {
        return call.name().equals("execution") && ThreadTransactions.isCurrentJob(body.owner(call));
    }

    /** Whether every use of an optional throws if it is empty. */
    private static boolean isRequired(TypedBody body, Expression optional) {
        BodySyntax syntax = body.syntax();
        List<Expression> uses = syntax.initialized(optional).map(syntax::uses).orElse(List.of(optional));
        Predicate<Expression.Call> requires = next ->
                next.name().equals("map") ? isRequired(body, next) : next.name().matches("orElseThrow|get");
        return !uses.isEmpty()
                && uses.stream().allMatch(use -> syntax.calledOn(use).stream().anyMatch(requires));
    }

    /** Returns a start without a job that leads to some code, and prefers one that always does. */
    private Optional<Step> startWithoutJob(Step reader) {
        List<Step> possible = new ArrayList<>();
        Worklist<Step> pending = Worklist.of(List.of(reader));
        for (Step step : pending) {
            Member member = step.member();
            Start start = EntryPoints.of(graph).of(member).orElse(Start.UNKNOWN);
            if (start == Start.UNPROXIED || member.isCompiled() || copesWithoutJob(graph.body(member))) {
                continue;
            }
            if (start == Start.SCHEDULED
                    || start == Start.LISTENER
                    || (start != Start.JOB && isTimerOrHandler(member))) {
                // No job runs this method, so its own conditions only decide when it throws.
                if (step.isCertain()) {
                    return Optional.of(step);
                }
                possible.add(step);
                continue;
            }
            for (Links.Link link : Links.of(graph).to(member)) {
                if (link.certain() && leavesJob(link)) {
                    // Without @EnableAsync, which may be in another module, the method stays on its caller's thread.
                    if (step.isCertain() && enablesAsync()) {
                        return Optional.of(step);
                    }
                    possible.add(new Step(member, "", false, false));
                }
                // A job has its lease unless the call bypasses its proxy.
                if (link.certain() && (start != Start.JOB || bypassesProxy(link))) {
                    inCaller(step, link).ifPresent(pending::add);
                }
            }
        }
        return possible.stream().findFirst();
    }

    private Optional<Step> inCaller(Step step, Links.Link link) {
        TypedBody caller = graph.body(link.caller());
        if (!runsAsItsCaller(caller, link.call(), link.places())) {
            return Optional.empty();
        }
        return new PathReceivers(graph).narrow(link, step.receiver()).map(receiver -> {
            boolean isCertain = step.isCertain()
                    && !step.isConditional()
                    && (!receiver.isEmpty() || hasOneTarget(link, step.receiver()));
            return new Step(
                    link.caller(), receiver, isCertain, BranchPositions.isConditional(caller.syntax(), link.call()));
        });
    }

    private boolean bypassesProxy(Links.Link link) {
        return ProxyTracer.of(graph).isBypassed(graph.body(link.caller()), link.call());
    }

    /** Whether a call goes to another thread, to which nothing carries the job. */
    private boolean leavesJob(Links.Link link) {
        TypedBody caller = graph.body(link.caller());
        if (!new PathMessages(graph).isAsynchronous(link.callee())
                && !Placements.of(graph).inheritsAsync(caller, link.call(), link.callee())) {
            return false;
        }
        boolean staysOnThread = caller.targets(link.call()).contains(link.callee()) && bypassesProxy(link);
        return !staysOnThread && graph.inFilesWith("CurrentJob").noneMatch(this::decoratesExecutor);
    }

    /** An executor may carry the job to all of its tasks, as after {@code setTaskDecorator(CurrentJob::carry)}. */
    private boolean decoratesExecutor(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().calls().stream()
                .anyMatch(call -> ThreadTransactions.carriesJob(body.owner(call), call.name())
                        ? call.arguments().stream().noneMatch(Trees::isFunction)
                        : call.name().equals("executor") && ThreadTransactions.isCurrentJob(body.owner(call)));
    }

    private boolean enablesAsync() {
        return graph.module()
                .allTypes()
                .anyMatch(each -> Trees.hasAnnotation(each.type().annotations(), "EnableAsync"));
    }

    /** Whether a call runs no other method than the link's, and on no other class than the one that is needed. */
    private boolean hasOneTarget(Links.Link link, String needed) {
        TypedBody body = graph.body(link.caller());
        // An event or a task is linked to the one method that it runs.
        if (!body.targets(link.call()).contains(link.callee())) {
            return true;
        }
        if (body.mayRunOther(link.call(), link.callee()::equals)) {
            return false;
        }
        String receiver =
                Trees.isItself(body.receiver(link.call())) ? link.caller().className() : body.owner(link.call());
        return needed.isEmpty()
                || graph.withSubtypes(receiver).allMatch(type -> graph.module().areRelated(type, needed));
    }

    private boolean isTimerOrHandler(Member member) {
        return member.hasBody()
                && graph.methodAnnotations(member)
                        .anyMatch(each -> BackgroundWork.isSchedule(each) || RequestHandlers.isHandler(each));
    }

    /** Whether code tests for a job, handles the lack of one, or enters one without a callback. */
    private boolean copesWithoutJob(TypedBody body) {
        return body.syntax().calls().stream()
                        .anyMatch(call -> testsForJob(body, call)
                                || (FencingRuntime.presentsEpoch(body.owner(call), call.name())
                                        && call.arguments().stream().noneMatch(Trees::isFunction)))
                || body.syntax()
                        .nodes(Statement.Catch.class)
                        .flatMap(clause -> clause.types().stream())
                        .anyMatch(type -> Names.simple(type).equals("NoSuchElementException"));
    }

    /** The test may be in a helper whose result is used, such as {@code inJob()}. */
    private boolean testsForJob(TypedBody body, Expression.Call call) {
        if (asksForJob(body, call)) {
            return !isRequired(body, call);
        }
        return body.syntax().isUsed(call)
                && body.targetsWithBody(call).stream()
                        .map(graph::body)
                        .anyMatch(helper -> helper.syntax().calls().stream()
                                .anyMatch(each -> asksForJob(helper, each) && !isRequired(helper, each)));
    }

    /** Whether code has no job if its method has none. A callback that is stored may run in any job. */
    private boolean runsAsItsCaller(TypedBody body, Expression code, Set<Placement> places) {
        boolean isTask = body.syntax()
                .enclosingClosure(code)
                .flatMap(body.syntax()::consumer)
                .filter(AsyncOperators::startsTask)
                .isPresent();
        return places.stream()
                .anyMatch(place ->
                        EntryPoints.of(graph).at(body.member(), code, place).isEmpty()
                                && (place != Placement.ELSEWHERE || isTask));
    }

    private Finding finding(Member member, Expression.Call call, Step step) {
        Member start = step.member();
        boolean isRequest = graph.methodAnnotations(start).anyMatch(RequestHandlers::isHandler)
                || Initiators.of(graph).areOnly(Initiators.Kind.REQUEST, start);
        Rule rule = step.isCertain() ? Rule.EpochNotFromClaim : Rule.UnverifiableEpoch;
        String effect = step.isCertain()
                ? " reaches this code without a job, so there is no epoch, and it always throws."
                : " may reach this code without a job. There is no epoch then, and it throws.";
        Fix fix = isRequest
                ? Fix.of("Give the request a @NonJobWriter method that leaves the epoch column unchanged.")
                : new JobAdvice(graph).takeLease(start);
        // UnverifiableEpoch stays a warning here: without a job, the code throws before it has an epoch to write with.
        return new Problem(rule, call.span(), start.sourceName() + effect, fix.text())
                .in(member.in().file())
                .withFix(FixKind.GET_CLAIM, fix);
    }
}
