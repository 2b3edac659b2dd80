package dev.fencing.code.value;

import dev.fencing.code.tree.Span;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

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
}
