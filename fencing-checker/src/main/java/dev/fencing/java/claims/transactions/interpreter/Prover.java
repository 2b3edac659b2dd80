package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.DiagnosticProperties;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.rows.ComparisonJudge;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.program.resolve.Member;

/**
 * Answers {@link Goal}s about one program. It gives each an {@link Interpreter} and a budget, and keeps what their runs
 * share.
 */
public final class Prover {

    final EarlierValues earlierValues;
    final LongCalls longCalls = new LongCalls();
    private final TransactionModel model;
    private final ComparisonJudge listed;

    /** {@code listed} knows the claim checks in Java on which a proof may rely. */
    public Prover(TransactionModel model, ComparisonJudge listed) {
        this.model = model;
        this.listed = listed;
        this.earlierValues = new EarlierValues(this);
    }

    public TransactionModel model() {
        return model;
    }

    /** Runs a method with unknown arguments, and returns whether that finished within its budget. */
    public boolean run(Goal goal, Member member, ProxyPassage proxied) {
        Hooks hooks = new Hooks(goal, listed);
        Budget budget = new Budget();
        boolean isComplete = model.assumptions()
                .during(
                        goal.assumed(),
                        () -> budget.attempt(() -> new Interpreter(this, goal, hooks, member).run(proxied)));
        DiagnosticProperties.record(() -> DiagnosticProperties.lineOfProof(
                goal.getClass().getSimpleName() + "(" + member.sourceName() + ")", budget));
        if (!isComplete) {
            hooks.sites.giveUp(member.method().span(), Gap.TOO_LONG);
        }
        return isComplete;
    }
}
