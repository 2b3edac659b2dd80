package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobStarts;
import dev.fencing.java.jobs.execution.JobStarts.Start;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.jobs.spring.SpringModel;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.fixes.HandOffAdvice;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.Optional;
import java.util.Set;

/**
 * Reports a job that starts after a commit, as from a {@code @TransactionalEventListener}. The finished transaction is
 * still bound to the thread, so the job throws, and nothing repeats the call.
 */
record AfterCommitCheck(CallGraph graph, JobStarts starts, SpringModel spring) {

    /** Checks a job that is itself the listener. */
    Optional<Problem> check(JobSettings job) {
        Member member = job.member();
        boolean isAfterCommit = FrameworkCalls.of(graph).runsAfterTransaction(member)
                && spring.afterCommit().covers(member, member.method().span());
        return isAfterCommit ? Optional.of(problem(job.span(), new Start(member, Optional.empty()))) : Optional.empty();
    }

    /** Checks a call in a listener or a callback. Their callees get no finding, because they may have other callers. */
    Optional<Problem> check(TypedBody body, Expression.Call call) {
        Member member = body.member();
        boolean isCallback = FrameworkCalls.of(graph).runsAfterTransaction(member)
                || (SpringTransactions.followsTransaction(member.method().name())
                        && graph.module()
                                .hasSupertype(member.className(), type -> type.contains("TransactionSynchronization")));
        Set<Placement> places = Placements.of(graph).of(member, call);
        boolean isCandidate = places.contains(Placement.CARRIED) || (isCallback && places.contains(Placement.INLINE));
        if (!isCandidate || !spring.afterCommit().covers(member, call.span())) {
            return Optional.empty();
        }
        return starts.by(body, call).map(start -> problem(call.span(), start));
    }

    private Problem problem(Span at, Start start) {
        String job = start.call().map(name -> name + " in ").orElse("The @FencedJob ")
                + start.member().sourceName();
        String message = job + " starts after a commit, while that transaction is still bound to the thread."
                + " It throws IllegalStateException, and its work is lost.";
        return new Problem(Rule.JobInTransaction, at, message, fix(start)).severe();
    }

    String fix(Start start) {
        if (start.call().isPresent()) {
            return "Start the job in a method of another bean with " + HandOffAdvice.suspending(false) + ".";
        }
        Member job = start.member();
        boolean hasTransaction =
                !new FencedJobMethods(graph).keepsTransactions(job) || new DeclaredTransactions(graph).opens(job);
        return "Give " + job.sourceName() + " " + HandOffAdvice.suspending(hasTransaction) + ".";
    }
}
