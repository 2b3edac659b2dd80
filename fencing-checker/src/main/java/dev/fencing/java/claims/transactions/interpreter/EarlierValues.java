package dev.fencing.code.commit.interpreter;

import dev.fencing.code.commit.claimcheck.ClaimKeys;
import dev.fencing.code.commit.program.Effect;
import dev.fencing.code.commit.program.TransactionModel;
import dev.fencing.code.commit.state.Invocation;
import dev.fencing.code.commit.state.Tracked;
import dev.fencing.code.execution.Passage;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Span;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the parameters through which a method that gets a claim by itself may be given the values of another job: the
 * results of an earlier claim, or candidates. Its own claim does not cover those. {@code CallOperands} cannot show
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
    private final Map<Member, Optional<Map<Argument, Tracked>>> passed = new HashMap<>();

    EarlierValues(Prover prover) {
        this.prover = prover;
        this.model = prover.model();
    }

    /** Returns the value of a parameter whose type holds no claim. */
    Tracked of(Member method, int position) {
        if (!model.claimMethods().areReachedFrom(method)
                && !(model.has(method, Effect.READS_CONTEXT)
                        && !model.claimMethods().isGivenClaim(method))) {
            return Tracked.INPUT;
        }
        return model.links().to(method).stream()
                .filter(link -> !link.caller().isCompiled())
                .map(link -> passedBy(link.caller())
                        .map(all -> all.getOrDefault(new Argument(link.call().span(), position), Tracked.INPUT))
                        .orElseGet(Tracked.INPUT::ofEarlierJob))
                .reduce(Tracked.INPUT, Tracked::join);
    }

    /** Returns nothing past the budget. */
    private Optional<Map<Argument, Tracked>> passedBy(Member caller) {
        Map<Argument, Tracked> all = new HashMap<>();
        if (passed.putIfAbsent(caller, Optional.of(all)) == null
                && caller.hasBody()
                && !prover.run(new Arguments(all), caller, Passage.NEVER)) {
            passed.put(caller, Optional.empty());
        }
        return passed.getOrDefault(caller, Optional.empty());
    }

    private record Arguments(Map<Argument, Tracked> all) implements OperandGoal {

        /** The key or the worker's name with which an earlier claim was made is no result of it. */
        @Override
        public void called(Invocation call, ClaimKeys keys) {
            for (int i = 0; i < call.arguments().size(); i++) {
                Tracked value = call.arguments().get(i);
                Tracked input = Tracked.INPUT.asCandidate(value.has(Tracked.Taint.CANDIDATE));
                all.merge(
                        new Argument(call.span(), i),
                        value.claims().isEmpty() || keys.isOnlyArgument(value) ? input : input.ofEarlierJob(),
                        Tracked::join);
            }
        }
    }
}
