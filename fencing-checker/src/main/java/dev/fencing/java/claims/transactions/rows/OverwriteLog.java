package dev.fencing.java.claims.transactions.rows;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Records what the code of a call overwrites outside the states, such as the place of the latest load. A call whose
 * outcome is reused repeats the last change of each thing, and so leaves the same traces as one that is interpreted.
 */
public final class OverwriteLog {
    private Map<Object, Runnable> changes = new HashMap<>();

    /** Makes a change, which replaces the earlier ones of the same subject. */
    void leave(Object subject, Runnable change) {
        change.run();
        changes.put(subject, change);
    }

    /** Runs the code of a call, and puts the changes that it makes into an empty map. */
    public <T> T record(Map<Object, Runnable> own, Supplier<T> code) {
        Map<Object, Runnable> ofCaller = changes;
        changes = own;
        T result = code.get();
        changes = ofCaller;
        changes.putAll(own);
        return result;
    }

    public void repeat(Map<Object, Runnable> recorded) {
        recorded.forEach(this::leave);
    }
}
