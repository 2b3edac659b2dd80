package dev.fencing.code.value;

import dev.fencing.code.tree.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The store at the point being evaluated. A method shares it with the callees and lambdas evaluated within it. */
public final class Memory {

    private Store store = Store.EMPTY;
    private int lastId;
    private final Deque<Map<Variable, Deque<Value>>> observers = new ArrayDeque<>();

    public Store store() {
        return store;
    }

    public void restore(Store state) {
        store = state;
    }

    int nextId() {
        return ++lastId;
    }

    void set(Variable variable, Value value) {
        store = store.with(variable, value);
        observers.forEach(history ->
                history.computeIfAbsent(variable, key -> new ArrayDeque<>()).push(value));
    }

    /**
     * Evaluates code and returns the join of every state it passes through: an exception may leave it in any of them.
     */
    public Store observe(Runnable code) {
        Store before = store;
        observers.push(new LinkedHashMap<>());
        code.run();
        Store during = before;
        for (Map.Entry<Variable, Deque<Value>> history : observers.pop().entrySet()) {
            Variable variable = history.getKey();
            during = during.with(variable, Lattice.joinAll(history.getValue(), variable.declared()));
        }
        return before.join(during);
    }

    /** Evaluates code and returns the existing cells that it changes. */
    public List<Variable> changedBy(Runnable code) {
        int existing = lastId;
        observers.push(new LinkedHashMap<>());
        code.run();
        return observers.pop().keySet().stream()
                .filter(cell -> cell.id <= existing)
                .toList();
    }

    /** Evaluates alternatives, each from the current store, and joins their results and their effects. */
    public <T> Value anyOf(List<T> alternatives, Function<T, Value> evaluation, Span at) {
        Store before = store;
        List<Value> results = new ArrayList<>();
        List<Store> after = new ArrayList<>();
        for (T each : alternatives) {
            store = before;
            results.add(evaluation.apply(each));
            after.add(store);
        }
        store = after.stream().reduce(Store::join).orElse(before);
        return Lattice.joinAll(results, at);
    }

    /** Evaluates code that may be skipped. */
    public void optionally(Runnable code) {
        Store skipped = store;
        code.run();
        store = store.join(skipped);
    }

    /** Creates the heap cell of a mutable object, which all references to the object share. */
    public Variable allocate(Value contents, Span at) {
        Variable cell = new Variable(this, "", "", at, Optional.empty());
        cell.set(contents);
        return cell;
    }

    /** Creates a cell that has the initial value on every path that does not assign it, as a field does. */
    public Variable preexisting(String name, Value initial, Span at) {
        return new Variable(this, name, "", at, Optional.of(initial));
    }

    /** Creates the cell of a map, or of a bean of the given type. */
    public List<Variable> allocate(Entries entries, String type) {
        Variable cell = new Variable(this, "", type, new Span(0, 0), Optional.empty());
        cell.set(new Value.Contents(entries));
        return List.of(cell);
    }
}
