package dev.fencing.code.checks.jobs;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.advice.HandOffAdvice;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.commit.spring.SpringModel;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.FencedJobMethods;
import dev.fencing.code.execution.JobStarts;
import dev.fencing.code.execution.JobStarts.Start;
import dev.fencing.code.execution.Placements;
import dev.fencing.code.execution.Placements.Placement;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Rule;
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
        String job =
                start.call().map(name -> name + " in ").orElse("The @FencedJob ") + PathMessages.name(start.member());
        String message = job + " starts after a commit, while that transaction is still bound to the thread."
                + " It throws IllegalStateException, and its work is lost.";
        return new Problem(Rule.JobInTransaction, at, message, fix(start));
    }

    String fix(Start start) {
        if (start.call().isPresent()) {
            return "Start the job in a method of another bean with " + HandOffAdvice.suspending(false) + ".";
        }
        Member job = start.member();
        boolean hasTransaction =
                !new FencedJobMethods(graph).keepsTransactions(job) || new DeclaredTransactions(graph).opens(job);
        return "Give " + PathMessages.name(job) + " " + HandOffAdvice.suspending(hasTransaction) + ".";
    }
}
