package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Span;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the parameters through which a method that gets a claim by itself may be given the values of another job: the
 * results of an earlier claim, or candidates. Its own claim does not cover those. {@code MixedOperands} cannot show
 * this, because the path of a write begins at its claim.
 *
 * <pre>{@code
 * Receipt last = bill(jobs.claim());
 * claimAndBill(last);   // its check says nothing about the job of last
 * }</pre>
 *
 * <p>Such a parameter gets a claim that no check can cover. So does every parameter if a caller is too long to run.
 */
final class EarlierValues {

    private record Argument(Span call, int position) {}

    private final Prover prover;
    private final TransactionModel model;
    private final Map<Member, Optional<Map<Argument, TrackedValue>>> passed = new HashMap<>();

    EarlierValues(Prover prover) {
        this.prover = prover;
        this.model = prover.model();
    }

    /** Returns the value of a parameter whose type holds no claim. */
    TrackedValue of(Member method, int position) {
        if (!model.claimMethods().areReachedFrom(method)
                && !(model.has(method, Effect.READS_CONTEXT)
                        && !model.claimMethods().isGivenClaim(method))) {
            return TrackedValue.INPUT;
        }
        return model.links().to(method).stream()
                .filter(link -> !link.caller().isCompiled())
                .map(link -> passedBy(link.caller())
                        .map(all -> all.getOrDefault(new Argument(link.call().span(), position), TrackedValue.INPUT))
                        .orElseGet(TrackedValue.INPUT::ofEarlierJob))
                .reduce(TrackedValue.INPUT, TrackedValue::join);
    }

    /** Returns nothing past the budget. */
    private Optional<Map<Argument, TrackedValue>> passedBy(Member caller) {
        Map<Argument, TrackedValue> all = new HashMap<>();
        if (passed.putIfAbsent(caller, Optional.of(all)) == null
                && caller.hasBody()
                && !prover.run(new Arguments(all), caller, ProxyPassage.NEVER)) {
            passed.put(caller, Optional.empty());
        }
        return passed.getOrDefault(caller, Optional.empty());
    }

    private record Arguments(Map<Argument, TrackedValue> all) implements OperandGoal {

        /** The key or the worker's name with which an earlier claim was made is no result of it. */
        @Override
        public void called(Invocation call, ClaimKeys keys) {
            for (int i = 0; i < call.arguments().size(); i++) {
                TrackedValue value = call.arguments().get(i);
                TrackedValue input = TrackedValue.INPUT.asCandidate(value.has(TrackedValue.Taint.CANDIDATE));
                all.merge(
                        new Argument(call.span(), i),
                        value.claims().isEmpty() || keys.isOnlyArgument(value) ? input : input.ofEarlierJob(),
                        TrackedValue::join);
            }
        }
    }
}
