package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.TransactionLoops;
import dev.fencing.java.jobs.execution.TransactionLoops.Commit;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.syntax.tree.Span;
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
            case METHOD -> "run of the @Transactional method " + commit.opener().sourceName();
            case TEMPLATE -> "run of a TransactionTemplate";
        };
        return new Problem(
                Rule.MergedTransactions,
                at,
                "This job runs in one transaction, so the loop in "
                        + commit.loop().orElseThrow().sourceName() + " no longer commits each " + transaction
                        + ". One failure undoes the whole run, and concurrent edits can be lost or wait for its locks.",
                "Set transactions = FencedJob.Transactions.EACH to keep the commits.");
    }
}
