package dev.fencing.java.values;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the heap at the head of one loop finite. Within an iteration each allocation has a cell of its own, so that it
 * can be updated exactly. The cells that the next iteration can still reach are then folded into one for each
 * allocation site.
 */
final class LoopHeap {
    private final Memory memory;
    private final int lastBeforeLoop;
    private final Map<Optional<Variable.Origin>, Variable> bySite = new HashMap<>();
    private final Set<Variable> kept = new LinkedHashSet<>();
    private int sharedBefore;
    private boolean weakened;

    LoopHeap(Memory memory) {
        this.memory = memory;
        this.lastBeforeLoop = memory.lastId();
        this.sharedBefore = memory.shared().size();
    }

    /** Whether a variable belongs to the state at the loop head. There are finitely many. */
    boolean outlivesIteration(Variable variable) {
        return variable.id <= lastBeforeLoop || kept.contains(variable);
    }

    /** Whether the last pass changed how a cell is updated or read, which the store does not show. */
    boolean hasWeakened() {
        return weakened;
    }

    /** Returns the store with its new cells folded. Only the {@code changed} variables can refer to any. */
    Store fold(Store store, List<Variable> changed) {
        Map<Variable, Value> live = new LinkedHashMap<>();
        for (Variable variable : changed) {
            if (outlivesIteration(variable)) {
                store.get(variable).ifPresent(value -> live.put(variable, value));
            }
        }
        Map<Variable, Variable> folded = collect(store, live);
        weakened = false;
        folded.forEach((cell, summary) -> weakened |= summary.absorb(cell));
        List<Variable> shared = memory.shared();
        weakened |= shared.subList(sharedBefore, shared.size()).stream().anyMatch(this::outlivesIteration);
        sharedBefore = shared.size();
        Store result = store;
        for (Variable variable : changed) {
            // The next iteration declares its own locals, and the old ones must not count as references.
            if (variable.isLocal() && !outlivesIteration(variable)) {
                result = result.without(variable);
            }
        }
        for (Map.Entry<Variable, Value> each : live.entrySet()) {
            Value value = folded.isEmpty() ? each.getValue() : redirect(each.getValue(), folded);
            each.getKey().referTo(value);
            result = result.with(each.getKey(), value);
        }
        return result;
    }

    /** Adds the reachable new cells to {@code live}, and returns those that the cell of their site replaces. */
    private Map<Variable, Variable> collect(Store store, Map<Variable, Value> live) {
        Map<Variable, Variable> folded = new LinkedHashMap<>();
        Deque<Value> pending = new ArrayDeque<>(live.values());
        while (!pending.isEmpty()) {
            for (Variable cell : referenced(pending.pop())) {
                if (cell.memory != memory || outlivesIteration(cell) || folded.containsKey(cell)) {
                    continue;
                }
                Value contents = cell.valueIn(store);
                Variable first = bySite.putIfAbsent(cell.origin(), cell);
                if (first == null) {
                    kept.add(cell);
                    live.put(cell, contents);
                    pending.add(contents);
                } else {
                    folded.put(cell, first);
                    Value both =
                            Lattice.join(live.getOrDefault(first, first.valueIn(store)), contents, first.declared());
                    live.put(first, both);
                    pending.add(both);
                }
            }
        }
        return folded;
    }

    private static List<Variable> referenced(Value value) {
        if (value.cells().isEmpty() && value instanceof Value.Row row) {
            List<Variable> cells = new ArrayList<>();
            row.elements().forEach(each -> cells.addAll(referenced(each)));
            return cells;
        }
        return value.cells();
    }

    private static Value redirect(Value value, Map<Variable, Variable> folded) {
        if (referenced(value).stream().noneMatch(folded::containsKey)) {
            return value;
        }
        if (value.cells().isEmpty() && value instanceof Value.Row row) {
            List<Value> elements =
                    row.elements().stream().map(each -> redirect(each, folded)).toList();
            return Sequences.isBatch(row) ? Sequences.distinctRows(elements) : new Value.Row(elements);
        }
        return value.in(value.cells().stream()
                .map(cell -> folded.getOrDefault(cell, cell))
                .distinct()
                .toList());
    }
}
