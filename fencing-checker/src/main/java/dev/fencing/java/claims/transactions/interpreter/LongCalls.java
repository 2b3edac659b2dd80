package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.program.resolve.Member;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Remembers the methods that have exhausted a proof's budget, so that each of their callers need not do so again. */
final class LongCalls {

    private record Attempt(Class<?> goal, Member method, List<TrackedConstant> arguments, boolean isInTransaction) {}

    private final Set<Attempt> exhausting = new HashSet<>();

    <T> T run(Goal goal, Frame.Call call, List<TrackedValue> arguments, State state, Supplier<T> body) {
        // The steps of a callback are those of the caller that has passed it.
        if (call.self().closure().isPresent()
                || arguments.stream().anyMatch(each -> each.closure().isPresent())) {
            return body.get();
        }
        Attempt key = new Attempt(
                goal.getClass(),
                call.body().member(),
                arguments.stream().map(TrackedValue::constant).toList(),
                state.isInTransaction());
        Budget.spend(exhausting.contains(key) ? Budget.MAX_STEPS + 1 : 0);
        long before = Budget.spent();
        try {
            return body.get();
        } finally {
            if (Budget.isSpent() && Budget.spent() - before > Budget.MAX_STEPS / 2) {
                exhausting.add(key);
            }
        }
    }
}
