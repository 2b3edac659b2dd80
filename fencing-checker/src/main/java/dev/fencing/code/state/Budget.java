package dev.fencing.code.state;

import dev.fencing.code.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Bounds the work spent on one method and its callees. What lies beyond a limit is unknown, and is reported. */
public final class Budget {

    public static final int MAX_CALL_DEPTH = 24;
    private static final int MAX_CALLS = 1_000;
    private static final int MAX_LOOP_PASSES = 5_000;

    private final Map<List<?>, Optional<Value>> activeCalls = new HashMap<>();
    private int calls;
    private int passes;

    boolean allowsCall(int depth) {
        return depth < MAX_CALL_DEPTH && ++calls <= MAX_CALLS;
    }

    public boolean allowsPass() {
        return ++passes <= MAX_LOOP_PASSES;
    }

    /** Whether a loop was left before it reached its fixed point. */
    public boolean isExhausted() {
        return passes > MAX_LOOP_PASSES;
    }

    /** Returns the calls being evaluated, each with the result that recursive calls have assumed for it. */
    public Map<List<?>, Optional<Value>> activeCalls() {
        return activeCalls;
    }
}
