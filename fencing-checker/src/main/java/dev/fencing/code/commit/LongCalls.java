package dev.fencing.code.commit;

import dev.fencing.budget.Budget;
import dev.fencing.code.resolve.Member;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Remembers the methods that have exhausted a proof's budget, so that each of their callers need not do so again. */
final class LongCalls {

    private final Set<List<Object>> exhausting = new HashSet<>();

    <T> T run(Goal goal, Member method, Supplier<T> call) {
        List<Object> key = List.of(goal.getClass(), method);
        Budget.spend(exhausting.contains(key) ? Budget.MAX_STEPS + 1 : 0);
        long before = Budget.spent();
        try {
            return call.get();
        } finally {
            // It is to blame only if its callers have left it nearly all steps.
            if (before < Budget.MAX_STEPS / 100 && Budget.isSpent()) {
                exhausting.add(key);
            }
        }
    }
}
