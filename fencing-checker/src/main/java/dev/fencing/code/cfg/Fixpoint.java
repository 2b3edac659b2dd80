package dev.fencing.code.cfg;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes summaries that depend on each other, on demand. It uses a worklist, so call chains may be cyclic and of any
 * length.
 */
public final class Fixpoint<K, V> {

    private final Function<K, Set<V>> equation;
    private final Map<K, Set<V>> values = new HashMap<>();
    private final Map<K, Set<K>> dependents = new HashMap<>();
    private final Set<K> pending = new LinkedHashSet<>();
    private @Nullable K current;

    /** The equation may call {@link #get}, and must be monotonic in what that returns. */
    public Fixpoint(Function<K, Set<V>> equation) {
        this.equation = equation;
    }

    /** Returns the least solution, or its current approximation when the equation asks. */
    public Set<V> get(K key) {
        if (values.putIfAbsent(key, Set.of()) == null) {
            pending.add(key);
        }
        if (current != null) {
            dependents.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(current);
        } else {
            try {
                while (!pending.isEmpty()) {
                    update(pending.iterator().next());
                }
            } finally {
                current = null;
            }
        }
        return values.getOrDefault(key, Set.of());
    }

    private void update(K key) {
        current = key;
        Set<V> grown = new LinkedHashSet<>(values.getOrDefault(key, Set.of()));
        boolean changed = grown.addAll(equation.apply(key));
        pending.remove(key);
        if (changed) {
            values.put(key, grown);
            pending.addAll(dependents.getOrDefault(key, Set.of()));
        }
    }
}
