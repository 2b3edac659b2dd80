package dev.fencing.java.flow.state;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Memory;
import dev.fencing.java.values.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a member shares with the callees that are evaluated within it. They may use only a part of its budget, so that a
 * large call graph leaves some values unknown instead of stopping the check of the member.
 */
public final class Evaluation {

    /** A call of a method, with the kinds of its arguments' origins and their literal flags. */
    public record Call(String type, Span method, List<Class<?>> origins, List<Optional<Boolean>> flags) {}

    private static final long CALLEE_STEPS_FOR_PROOFS = Budget.MAX_STEPS / 10;

    /** Where no write is permitted, callees only have to show which table is written. */
    private static final long CALLEE_STEPS = Budget.MAX_STEPS / 1_000;

    /** What a small helper takes. It does not count against the callees' part, so a long method may call many. */
    private static final long STEPS_PER_CALL = 5_000;

    private final Memory memory = new Memory();
    private final Map<Call, Optional<Value>> activeCalls = new HashMap<>();
    private final boolean proves;
    private final boolean seeksNames;
    private boolean followsWrappers = true;
    private long remaining;
    private long outermostCallStart;
    private int depth;

    Evaluation(EnclosingMember place, boolean seeksNames) {
        this.seeksNames = seeksNames;
        proves = place.claims() || place.isFencedWrite() || !place.epochs().isEmpty();
        remaining = proves || seeksNames ? CALLEE_STEPS_FOR_PROOFS : CALLEE_STEPS;
    }

    /** Whether the member has a claim or may write, so that every detail of its SQL can matter. */
    public boolean proves() {
        return proves;
    }

    /** Whether the member is evaluated a second time, because the first gave a table name that is not known. */
    public boolean seeksNames() {
        return seeksNames;
    }

    /** Whether wrappers are followed through helpers. Only {@code EarlierWrappers} switches that off. */
    public boolean followsWrappers() {
        return followsWrappers;
    }

    public void stopFollowingWrappers() {
        followsWrappers = false;
    }

    Memory memory() {
        return memory;
    }

    /** Returns the calls being evaluated, each with the result that recursive calls have assumed for it. */
    public Map<Call, Optional<Value>> activeCalls() {
        return activeCalls;
    }

    /** Evaluates a callee at the expense of the callees' part. */
    public <T> T inline(Supplier<T> callee) {
        if (depth++ == 0) {
            outermostCallStart = Budget.spent();
        }
        T result = callee.get();
        if (--depth == 0) {
            remaining -= Math.max(0, Budget.spent() - outermostCallStart - STEPS_PER_CALL);
        }
        return result;
    }

    boolean mayInline() {
        return remaining > (depth == 0 ? 0 : Budget.spent() - outermostCallStart);
    }
}
