package dev.fencing.code;

import dev.fencing.code.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Bounds the work spent on one method and its callees. What lies beyond a limit is unknown, and is reported. */
final class Budget {

    static final int MAX_CALL_DEPTH = 24;
    private static final int MAX_CALLS = 1_000;
    private static final int MAX_LOOP_PASSES = 5_000;

    private final Map<List<?>, Optional<Value>> activeCalls = new HashMap<>();
    private int calls;
    private int passes;

    boolean allowsCall(int depth) {
        return depth < MAX_CALL_DEPTH && ++calls <= MAX_CALLS;
    }

    boolean allowsPass() {
        return ++passes <= MAX_LOOP_PASSES;
    }

    /** Whether a loop was left before it reached its fixed point. */
    boolean isExhausted() {
        return passes > MAX_LOOP_PASSES;
    }

    /** Returns the calls being evaluated, each with the result that recursive calls have assumed for it. */
    Map<List<?>, Optional<Value>> activeCalls() {
        return activeCalls;
    }
}
