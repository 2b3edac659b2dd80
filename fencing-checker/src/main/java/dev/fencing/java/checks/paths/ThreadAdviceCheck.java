package dev.fencing.java.checks.paths;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.spring.SpringModel;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Warns of an aspect that takes a job's write off its thread, as with {@code pool.submit(() -> call.proceed())}. Its
 * pointcut is only a guess.
 */
public record ThreadAdviceCheck(CallGraph graph, CallContexts contexts, Paths paths) {

    private static final String PROCEED = "proceed";

    public void check(Member advice, FileFindings findings) {
        if (!SpringModel.isAdvice(advice) || !proceedsOnOtherThread(advice)) {
            return;
        }
        paths.allSteps()
                .filter(step -> needsThread(step) && SpringModel.mayAdvise(graph, advice, step.member()))
                .findFirst()
                .ifPresent(step -> findings.add(
                        advice,
                        Rule.UnknownEntryPoint,
                        advice.method().span(),
                        step.reach().table().name(),
                        "This advice may run " + step.member().sourceName()
                                + " on another thread, where no job fences its write of " + step.table() + ".",
                        "Exclude that method from the pointcut, so that it writes on the job's thread."));
    }

    /** Both the hand-off and the call of {@code proceed} may be in helpers. */
    private boolean proceedsOnOtherThread(Member advice) {
        Links links = Links.of(graph);
        Set<Member> proceeding = links.above(graph.calling(PROCEED));
        for (Member member : Worklist.closure(
                List.of(advice),
                each -> links.from(each).stream().map(Links.Link::callee).filter(proceeding::contains))) {
            Stream<Expression.Call> calls = Stream.concat(
                    graph.body(member).syntax().calls().stream()
                            .filter(call -> call.name().equals(PROCEED)),
                    links.from(member).stream()
                            .filter(link -> proceeding.contains(link.callee()))
                            .map(Links.Link::call));
            if (calls.anyMatch(call -> new HandOffs(graph).isCertain(member, call))) {
                return true;
            }
        }
        return false;
    }

    /** Advice around a job itself runs before the lease is taken. */
    private boolean needsThread(PathStep step) {
        return step.start().isEmpty()
                && step.reach().reliesOnLease()
                && !EntryPoints.of(graph).isJob(step.member())
                && contexts.of(step.member()).stream().anyMatch(CallContexts.Context::isFenced);
    }
}
