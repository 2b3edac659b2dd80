package dev.fencing.java.values;

import dev.fencing.java.budget.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from variables to values. It is a binary trie over variable ids, so an update takes logarithmic time
 * and a join skips everything that two stores share.
 */
public final class Store {

    static final Store EMPTY = new Store(null, null, null);

    private record Entry(Variable variable, Value value) {}

    private final @Nullable Entry entry;
    private final Store even;
    private final Store odd;

    private Store(@Nullable Entry entry, @Nullable Store even, @Nullable Store odd) {
        this.entry = entry;
        this.even = even == null ? this : even;
        this.odd = odd == null ? this : odd;
    }

    Optional<Value> get(Variable variable) {
        Store node = this;
        for (int id = variable.id; id > 1; id /= 2) {
            node = id % 2 == 0 ? node.even : node.odd;
        }
        return node.entry == null ? variable.initial : Optional.of(node.entry.value());
    }

    Store with(Variable variable, Value value) {
        return with(variable.id, new Entry(variable, value));
    }

    Store without(Variable variable) {
        return with(variable.id, null);
    }

    private Store with(int id, @Nullable Entry next) {
        if (id == 1) {
            return node(next, even, odd);
        }
        return id % 2 == 0 ? node(entry, even.with(id / 2, next), odd) : node(entry, even, odd.with(id / 2, next));
    }

    /** Drops empty branches, which every later join would have to visit. */
    private static Store node(@Nullable Entry entry, Store even, Store odd) {
        return entry == null && even == EMPTY && odd == EMPTY ? EMPTY : new Store(entry, even, odd);
    }

    public Store join(Store other) {
        return merge(other, (left, right, variable) -> Lattice.join(left, right, variable.declared()));
    }

    /** Combines two values of a variable. */
    interface Merge {
        Value apply(Value one, Value other, Variable variable);
    }

    /** A variable that only one store has does not exist on the other path, and keeps its value. */
    Store merge(Store other, Merge merge) {
        if (this == other) {
            return this;
        }
        Budget.spend(1);
        Entry merged = entry == null ? other.entry : entry;
        if (merged != null) {
            Variable variable = merged.variable();
            Value absent = variable.initial.orElse(merged.value());
            merged = new Entry(
                    variable,
                    merge.apply(
                            entry == null ? absent : entry.value(),
                            other.entry == null ? absent : other.entry.value(),
                            variable));
        }
        return node(merged, even.merge(other.even, merge), odd.merge(other.odd, merge));
    }

    /** Returns the variables whose values are not the same instances in both stores. */
    @SuppressWarnings("ReferenceEquality")
    List<Variable> differences(Store other) {
        List<Variable> found = new ArrayList<>();
        merge(other, (left, right, variable) -> {
            if (left != right
                    || get(variable).isPresent() != other.get(variable).isPresent()) {
                found.add(variable);
            }
            return left;
        });
        return found;
    }

    /** Adds the variables that only the other store has. */
    public Store withNew(Store other) {
        return merge(other, (left, right, variable) -> left);
    }
}
