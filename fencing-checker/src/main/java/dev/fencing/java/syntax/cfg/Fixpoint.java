package dev.fencing.java.syntax.cfg;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Computes summaries that depend on each other, on demand and without recursion. Strongly connected components are
 * solved dependencies first, each in simultaneous rounds, so it does not matter which key is requested first.
 */
public final class Fixpoint<K, V> {

    /** The open keys from index {@code first} on, and how many missing keys belong to the components below. */
    private record Component(int first, int missingBelow) {}

    private final Function<K, Set<V>> equation;
    private final Map<K, Set<V>> solved = new HashMap<>();
    private Function<K, Set<V>> unsolved = this::solve;
    private boolean isSolving;

    /** The equation may call {@link #get}. Its results accumulate on a cycle, where they must be finitely many. */
    public Fixpoint(Function<K, Set<V>> equation) {
        this.equation = equation;
    }

    /** Returns the least solution, or its current approximation when the equation asks. */
    public Set<V> get(K key) {
        Set<V> known = solved.get(key);
        return known != null ? known : unsolved.apply(key);
    }

    /**
     * Returns a function that remembers what another derives from the solutions. It keeps nothing that an equation has
     * asked for, because that may rest on an approximation.
     */
    public <A, R> Function<A, R> remembering(Function<A, R> derived) {
        Map<A, R> results = new HashMap<>();
        return argument -> {
            R result = results.get(argument);
            if (result == null) {
                result = derived.apply(argument);
                if (!isSolving) {
                    results.put(argument, result);
                }
            }
            return result;
        };
    }

    private Set<V> solve(K start) {
        List<K> open = new ArrayList<>();
        Map<K, Integer> positions = new HashMap<>();
        Deque<K> missing = new ArrayDeque<>(List.of(start));
        Deque<Component> stack = new ArrayDeque<>();
        while (!solved.containsKey(start)) {
            if (!stack.isEmpty() && missing.size() == stack.element().missingBelow()) {
                List<K> keys = open.subList(stack.element().first(), open.size());
                if (!missing.addAll(iterate(keys))) {
                    keys.clear();
                    stack.pop();
                }
                continue;
            }
            K next = missing.removeLast();
            if (!solved.containsKey(next)) {
                Integer position = positions.putIfAbsent(next, open.size());
                if (position == null) {
                    stack.push(new Component(open.size(), missing.size()));
                    open.add(next);
                }
                // A key that is already open closes a cycle, which merges the components on it.
                while (position != null && stack.element().first() > position) {
                    stack.pop();
                }
            }
        }
        return get(start);
    }

    /** Solves the keys, or returns the other keys that must be solved first. */
    private Set<K> iterate(List<K> keys) {
        Map<K, Set<V>> values = new HashMap<>();
        Map<K, Set<K>> readers = new LinkedHashMap<>();
        Set<K> pending = new LinkedHashSet<>(keys);
        isSolving = true;
        try {
            while (!pending.isEmpty()) {
                Map<K, Set<V>> changed = new LinkedHashMap<>();
                for (K key : pending) {
                    unsolved = read -> {
                        readers.computeIfAbsent(read, any -> new LinkedHashSet<>())
                                .add(key);
                        return values.getOrDefault(read, Set.of());
                    };
                    Set<V> grown = new LinkedHashSet<>(values.computeIfAbsent(key, any -> Set.of()));
                    if (grown.addAll(equation.apply(key))) {
                        changed.put(key, grown);
                    }
                }
                values.putAll(changed);
                pending.clear();
                changed.keySet().forEach(key -> pending.addAll(readers.getOrDefault(key, Set.of())));
            }
        } finally {
            isSolving = false;
            unsolved = this::solve;
        }
        keys.forEach(readers::remove);
        if (readers.isEmpty()) {
            solved.putAll(values);
        }
        return readers.keySet();
    }
}
