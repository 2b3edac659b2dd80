package dev.fencing.code.checks;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.DeclaredTransactions.Declared;
import dev.fencing.code.execution.JobMethods;
import dev.fencing.code.execution.TransactionLoops;
import dev.fencing.code.execution.TransactionLoops.Commit;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Rule;
import java.util.Optional;

/** Reports a {@code @FencedJob} whose one transaction merges those that a loop would otherwise commit one by one. */
record MergedTransactionsCheck(CallGraph graph) {

    Optional<Problem> check(Member member) {
        JobMethods jobs = new JobMethods(graph);
        return jobs.annotation(member)
                .filter(job -> jobs.canBeProxied(member)
                        && !jobs.keepsTransactions(member)
                        && new DeclaredTransactions(graph)
                                .of(member)
                                .filter(Declared::opens)
                                .isEmpty())
                .flatMap(job -> graph.module()
                        .shared(TransactionLoops.class, "", () -> new TransactionLoops(graph))
                        .in(member)
                        .map(commit -> problem(member, job, commit)));
    }

    private static Problem problem(Member member, Annotation job, Commit commit) {
        // An inherited annotation is in another method, and perhaps in another file.
        Span at = member.method().annotations().contains(job)
                ? job.span()
                : member.method().span();
        String transaction = commit.isTemplate()
                ? "a TransactionTemplate"
                : "the @Transactional method " + PathMessages.name(commit.opener());
        return new Problem(
                Rule.MergedTransactions,
                at,
                "This job runs in one transaction, so the loop in "
                        + PathMessages.name(commit.loop().orElseThrow()) + " no longer commits each run of "
                        + transaction
                        + ". All row locks are held until the job ends.",
                "Add transactions = FencedJob.Transactions.EACH to keep the commits. If the job must be atomic, annotate"
                        + " it with @Transactional.");
    }
}
