package dev.fencing.code.checks.jobs;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.TransactionLoops;
import dev.fencing.code.execution.TransactionLoops.Commit;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Rule;
import java.util.Optional;

/** Reports a {@code @FencedJob} whose one transaction merges those that a loop would otherwise commit one by one. */
record MergedTransactionsCheck(CallGraph graph) {

    Optional<Problem> check(JobSettings job) {
        if (job.keepsTransactions() || new DeclaredTransactions(graph).opens(job.member())) {
            return Optional.empty();
        }
        return graph.module()
                .shared(TransactionLoops.class, any -> new TransactionLoops(graph))
                .in(job.member())
                .map(commit -> problem(job.span(), commit));
    }

    private static Problem problem(Span at, Commit commit) {
        String transaction = switch (commit.kind()) {
            case METHOD -> "run of the @Transactional method " + PathMessages.name(commit.opener());
            case TEMPLATE -> "run of a TransactionTemplate";
        };
        return new Problem(
                Rule.MergedTransactions,
                at,
                "This job runs in one transaction, so the loop in "
                        + PathMessages.name(commit.loop().orElseThrow()) + " no longer commits each " + transaction
                        + ". One failure undoes the whole run, and concurrent edits can be lost or wait for its locks.",
                "Set transactions = FencedJob.Transactions.EACH to keep the commits.");
    }
}
