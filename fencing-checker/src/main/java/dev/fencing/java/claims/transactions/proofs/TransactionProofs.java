package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.sql.tables.Declarations;

/** The questions that the checks can ask about the transactions of one program. Nothing is computed before they ask. */
public record TransactionProofs(
        Prover prover, ClaimChecksInJava javaChecks, HeldRowProofs heldRows, LockProofs locks, WorkerFaults faults) {

    /** {@code entities} declares the entities of the {@code tables}. */
    public static TransactionProofs of(
            Declarations tables, Declarations entities, MethodSummaries summaries, DeclaredSql sql) {
        ClaimChecksInJava javaChecks =
                new ClaimChecksInJava(CallGraph.of(sql.module()), new ExecutedSql(tables, entities, summaries, sql));
        Prover prover = javaChecks.prover();
        HeldRowProofs heldRows = new HeldRowProofs(prover);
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
