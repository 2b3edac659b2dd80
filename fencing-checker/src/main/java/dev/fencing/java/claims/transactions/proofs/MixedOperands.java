package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.claimcheck.PairingListener;
import dev.fencing.java.claims.transactions.interpreter.OperandGoal;
import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the calls of a method whose operands may belong to several jobs. At all others, what the callee has proved for
 * one job stays true. This run does not enter the callees' transactions, so it is cheap even for a long caller.
 *
 * <pre>{@code
 * billing.bill(job, job.amount());     // one job
 * billing.bill(job, other.amount());   // the check in bill says nothing about other
 * }</pre>
 *
 * <p>A call that the run has not met counts as mixing, and so does every call after a limit. The proof of the write is
 * then repeated from this method.
 */
final class MixedOperands implements OperandGoal, PairingListener {

    private final Prover prover;
    private final TransactionModel model;
    private final Function<Member, Set<ClaimKeys.Pairing>> ofCallee;
    private final Map<Span, Boolean> mixing = new HashMap<>();
    private final Set<ClaimKeys.Pairing> pairings = new LinkedHashSet<>();
    private boolean isComplete;
    private boolean breaksPairing;

    MixedOperands(Prover prover, Function<Member, Set<ClaimKeys.Pairing>> ofCallee) {
        this.prover = prover;
        this.model = prover.model();
        this.ofCallee = ofCallee;
    }

    void run(Member member) {
        isComplete = prover.run(this, member, ProxyPassage.NEVER);
    }

    boolean mayMix(Expression call) {
        return !isComplete || mixing.getOrDefault(call.span(), true);
    }

    boolean keepsPairings() {
        return isComplete && !breaksPairing;
    }

    boolean mayMixAnywhere() {
        return !isComplete || mixing.containsValue(true);
    }

    /** Returns the pairs of a key and an epoch that the method only passes on. */
    Set<ClaimKeys.Pairing> pairings() {
        return new LinkedHashSet<>(pairings);
    }

    @Override
    public void assume(ClaimKeys.Pairing pairing) {
        pairings.add(pairing);
    }

    @Override
    public void called(Invocation call, ClaimKeys keys) {
        TypedBody body = call.body();
        boolean mixes = false;
        for (Member callee : model.targets(body, call.call())) {
            mixes |= !ofCallee.apply(callee).stream()
                    .allMatch(each -> keys.holds(each, call.receiver(), call.arguments()));
        }
        // A task is the first argument of the call that starts it, and so is an event.
        TrackedValue task = call.arguments().stream().findFirst().orElse(TrackedValue.UNKNOWN);
        for (Member callee : model.indirectCallees(body, call.call())) {
            mixes |= !ofCallee.apply(callee).stream().allMatch(each -> keys.holds(each, task, call.arguments()));
        }
        breaksPairing |= mixes;
        mixing.merge(
                call.span(),
                mixes || TrackedValue.from(call.operands()).claims().size() > 1,
                Boolean::logicalOr);
    }
}
