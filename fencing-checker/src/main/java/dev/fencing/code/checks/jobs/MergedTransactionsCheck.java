package dev.fencing.code.checks.jobs;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.entity.SavingCalls;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.TransactionLoops;
import dev.fencing.code.execution.TransactionLoops.Commit;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.Operation;
import dev.fencing.code.paths.PoolTracer;
import dev.fencing.code.queries.DeclaredSql;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Rule;
import dev.fencing.sql.SqlText;
import java.util.Optional;

/** Reports a {@code @FencedJob} whose one transaction merges those that a loop would otherwise commit one by one. */
record MergedTransactionsCheck(CallGraph graph, DeclaredSql sql) {

    Optional<Problem> check(JobSettings job) {
        if (job.keepsTransactions() || new DeclaredTransactions(graph).opens(job.member())) {
            return Optional.empty();
        }
        // A job that says transactions = ONE is meant to merge its single writes.
        boolean countsWrites = job.omitsTransactions();
        return graph.module()
                .shared(
                        TransactionLoops.class,
                        "writes " + countsWrites,
                        () -> new TransactionLoops(graph, (body, call) -> countsWrites && commitsAlone(body, call)))
                .in(job.member())
                .map(commit -> problem(job.span(), commit));
    }

    /** Whether a call is a save or a statement that commits if no transaction is open, and that joins the job's. */
    private boolean commitsAlone(TypedBody body, Expression.Call call) {
        boolean writes = SavingCalls.saves(body, call)
                || body.operations(call).stream().anyMatch(MergedTransactionsCheck::isWrite)
                || runsWrite(body, call)
                || body.targets(call).stream().anyMatch(this::declaresWrite);
        return writes
                && !ManagedEntities.needsTransaction(body.owner(call))
                && PoolTracer.of(graph).isOfJob(body.member(), call);
    }

    /** A method such as {@code execute} may also read, so only its SQL tells. */
    private boolean runsWrite(TypedBody body, Expression.Call call) {
        boolean takesSql = body.operations(call).stream()
                .anyMatch(each -> each instanceof Operation.Runs || each instanceof Operation.Prepares);
        if (!takesSql || call.arguments().isEmpty()) {
            return false;
        }
        ProgramIndex module = graph.module();
        return body.syntax()
                .ingredients(call.arguments().get(0))
                .flatMap(each -> module.strings(each, body.member().in()).stream())
                .anyMatch(text -> !module.sql().parse(SqlText.of(text)).writes().isEmpty());
    }

    /** Without a class path, only the first call of a builder has a known type. */
    private static boolean isWrite(Operation operation) {
        return operation instanceof Operation.Builds
                || (operation instanceof Operation.Runs runs && runs.outcome() == Operation.Outcome.COUNT)
                || (operation instanceof Operation.Executes executes && executes.outcome() == Operation.Outcome.COUNT);
    }

    /** A method with {@code @Transactional} is judged by that annotation. */
    private boolean declaresWrite(Member method) {
        return !method.hasBody()
                && new DeclaredTransactions(graph).of(method).isEmpty()
                && method.method().annotations().stream()
                        .noneMatch(each ->
                                ManagedEntities.needsTransaction(graph.module().qualified(each.type(), method.in())))
                && sql.of(graph.module().methods().callee(method)).stream()
                        .anyMatch(each -> !each.writes().isEmpty());
    }

    private static Problem problem(Span at, Commit commit) {
        String transaction = switch (commit.kind()) {
            case METHOD -> "run of the @Transactional method " + PathMessages.name(commit.opener());
            case TEMPLATE -> "run of a TransactionTemplate";
            case WRITE -> "write";
        };
        return new Problem(
                Rule.MergedTransactions,
                at,
                "This job runs in one transaction, so the loop in "
                        + PathMessages.name(commit.loop().orElseThrow()) + " no longer commits each " + transaction
                        + ". One failure undoes the whole run, and concurrent edits can be lost or wait for its locks.",
                "Add transactions = FencedJob.Transactions.EACH to keep the commits.");
    }
}
