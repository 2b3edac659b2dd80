package dev.fencing.java.checks.sql;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A value-flow graph over expressions and variables, which are compared by identity. */
final class FlowGraph {

    private final IdentityHashMap<Object, List<Object>> successors = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Integer> inputs = new IdentityHashMap<>();

    void add(Object from, Object to) {
        successors.computeIfAbsent(from, node -> new ArrayList<>()).add(to);
        inputs.merge(to, 1, Integer::sum);
    }

    /** Returns the nodes whose every value comes from the sources. */
    Set<Object> mustComeFrom(List<?> sources) {
        IdentityHashMap<Object, Integer> missing = new IdentityHashMap<>(inputs);
        return propagate(sources, node -> missing.merge(node, -1, Integer::sum) == 0);
    }

    /** Returns the nodes of which some value comes from the sources. */
    Set<Object> mayComeFrom(List<?> sources) {
        return propagate(sources, node -> true);
    }

    private Set<Object> propagate(List<?> sources, Predicate<Object> enters) {
        Set<Object> reached = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> work = new ArrayDeque<>(sources);
        while (!work.isEmpty()) {
            Object node = work.pop();
            if (reached.add(node)) {
                for (Object next : successors.getOrDefault(node, List.of())) {
                    if (enters.test(next)) {
                        work.push(next);
                    }
                }
            }
        }
        return reached;
    }
}
