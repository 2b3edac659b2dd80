package dev.fencing.code.commit.goals;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.commit.interpreter.Prover;
import dev.fencing.code.commit.program.TransactionModel;
import dev.fencing.code.commit.statements.ExecutedSql;
import dev.fencing.code.queries.DeclaredSql;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.table.Declarations;

/** The questions that the checks can ask about the transactions of one program. Nothing is computed before they ask. */
public record TransactionProofs(
        Prover prover, JavaChecks javaChecks, HeldRows heldRows, LockProofs locks, WorkerFaults faults) {

    /** {@code entities} declares the entities of the {@code tables}. */
    public static TransactionProofs of(
            Declarations tables, Declarations entities, MethodSummaries summaries, DeclaredSql sql) {
        JavaChecks javaChecks =
                new JavaChecks(CallGraph.of(sql.module()), new ExecutedSql(tables, entities, summaries, sql));
        Prover prover = javaChecks.prover();
        HeldRows heldRows = new HeldRows(prover);
        return new TransactionProofs(
                prover,
                javaChecks,
                heldRows,
                new LockProofs(prover, heldRows, javaChecks),
                new WorkerFaults(prover, tables));
    }

    public TransactionModel model() {
        return prover.model();
    }
}
