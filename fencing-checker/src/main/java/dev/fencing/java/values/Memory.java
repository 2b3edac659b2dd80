package dev.fencing.java.values;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The store at the point being evaluated. A method shares it with the callees and lambdas evaluated within it. */
public final class Memory {

    /**
     * An allocation site in its calling context: a position, and the expressions that were being evaluated around it.
     */
    record AllocationSite(Span at, @Nullable AllocationSite outer) {}

    private Store store = Store.EMPTY;
    private final List<Variable> shared = new ArrayList<>();
    private int lastId;
    private int combinations = 1;
    private @Nullable AllocationSite context;
    private final Deque<Map<Variable, Deque<Value>>> observers = new ArrayDeque<>();

    public Store store() {
        return store;
    }

    public void restore(Store state) {
        store = state;
    }

    /** Evaluates an expression, which is part of the context of the objects that are allocated meanwhile. */
    public Value within(Span expression, Supplier<Value> evaluation) {
        AllocationSite outer = context;
        context = site(expression);
        Value result = evaluation.get();
        context = outer;
        return result;
    }

    AllocationSite site(Span at) {
        return new AllocationSite(at, context);
    }

    /** Returns the cells whose references are no longer all followed, in the order in which that happened. */
    List<Variable> shared() {
        return shared;
    }

    int lastId() {
        return lastId;
    }

    int nextId() {
        return ++lastId;
    }

    void set(Variable variable, Value value) {
        Budget.spend(1 + observers.size());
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
        int outer = combinations;
        combinations *= alternatives.size();
        for (T each : alternatives) {
            store = before;
            results.add(evaluation.apply(each));
            after.add(store);
        }
        combinations = outer;
        store = after.stream().reduce(Store::join).orElse(before);
        return Lattice.joinAll(results, at);
    }

    /** Returns the product of the numbers of alternatives among which the current code is being evaluated. */
    public int alternatives() {
        return combinations;
    }

    /** Evaluates code that may be skipped. */
    public void optionally(Runnable code) {
        Store skipped = store;
        code.run();
        store = store.join(skipped);
    }

    /** Creates the heap cell of a mutable object, which all references to the object share. */
    public Variable allocate(Value contents, Span at) {
        return allocate(contents, "", at);
    }

    /** Creates a cell that has the initial value on every path that does not assign it, as a field does. */
    public Variable preexisting(String name, Value initial, Span at) {
        return Variable.cell(this, name, "", at, initial, true);
    }

    /** Creates the cell of a map, or of a bean of the given type. */
    public List<Variable> allocate(Entries entries, String type) {
        return List.of(allocate(new Value.Contents(entries), type, new Span(0, 0)));
    }

    private Variable allocate(Value contents, String type, Span at) {
        Variable cell = Variable.cell(this, "", type, at, contents, false);
        cell.set(contents);
        return cell;
    }
}
