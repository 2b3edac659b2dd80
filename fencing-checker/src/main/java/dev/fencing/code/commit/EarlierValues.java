package dev.fencing.code.commit;

import dev.fencing.code.execution.Passage;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Span;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the parameters through which a method that claims a job may get the results of an earlier claim. Its new claim
 * does not cover those. {@link CallOperands} cannot show this, because the path of a write begins at its claim.
 */
final class EarlierValues {

    private final TransactionModel model;
    private final Map<Member, Optional<Map<Span, Set<Integer>>>> passed = new HashMap<>();

    EarlierValues(TransactionModel model) {
        this.model = model;
    }

    boolean mayBePassed(Member method, int position) {
        return model.claimMethods().areReachedFrom(method)
                && model.links().to(method).stream()
                        .filter(link -> !link.caller().isCompiled())
                        .anyMatch(link -> passedBy(link.caller())
                                .map(calls -> calls.getOrDefault(link.call().span(), Set.of())
                                        .contains(position))
                                .orElse(true));
    }

    /** Returns the positions of the arguments that depend on a claim, for each call; nothing past the budget. */
    private Optional<Map<Span, Set<Integer>>> passedBy(Member caller) {
        Map<Span, Set<Integer>> calls = new HashMap<>();
        if (passed.putIfAbsent(caller, Optional.of(calls)) == null
                && caller.hasBody()
                && !Interpreter.run(model, new Arguments(calls), caller, Passage.NEVER)) {
            passed.put(caller, Optional.empty());
        }
        return passed.getOrDefault(caller, Optional.empty());
    }

    private record Arguments(Map<Span, Set<Integer>> calls) implements Goal {

        @Override
        public boolean followsDatabase() {
            return false;
        }

        /** The key or the worker's name with which an earlier claim was made is no result of it. */
        @Override
        public void called(SourceCalls.Invocation call, ClaimKeys keys) {
            IntStream.range(0, call.arguments().size())
                    .filter(i -> !call.arguments().get(i).claims().isEmpty()
                            && !keys.isOnlyArgument(call.arguments().get(i)))
                    .forEach(calls.computeIfAbsent(call.span(), key -> new HashSet<>())::add);
        }
    }
}
