package dev.fencing.code.checks.jobs;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.TransactionLoops;
import dev.fencing.code.execution.TransactionLoops.Commit;
import dev.fencing.code.execution.TransactionalAnnotation;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Rule;
import java.util.Optional;

/** Reports a {@code @FencedJob} whose one transaction merges those that a loop would otherwise commit one by one. */
record MergedTransactionsCheck(CallGraph graph) {

    Optional<Problem> check(JobSettings job) {
        if (job.keepsTransactions()
                || new DeclaredTransactions(graph)
                        .of(job.member())
                        .filter(TransactionalAnnotation::opens)
                        .isPresent()) {
            return Optional.empty();
        }
        return graph.module()
                .shared(TransactionLoops.class, "", () -> new TransactionLoops(graph))
                .in(job.member())
                .map(commit -> problem(job.span(), commit));
    }

    private static Problem problem(Span at, Commit commit) {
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
