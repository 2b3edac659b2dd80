package dev.fencing.java.values;

import dev.fencing.java.budget.Budget;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** An object whose state is tracked. The state is proved only while every reference to the object is followed. */
public interface Mutable {

    /** Accounts for code that is not evaluated and may change the object now. */
    void escape();

    /** Accounts for a reference that is no longer followed, through which the object may change at any later time. */
    void share();

    /** Returns the objects that a value refers to, and the objects in them. */
    static Set<Mutable> in(Value value) {
        if (value instanceof Value.Plain
                || (value instanceof Value.Text && value.cells().isEmpty())) {
            return Set.of();
        }
        Set<Mutable> found = new LinkedHashSet<>();
        for (Deque<Value> pending = new ArrayDeque<>(List.of(value)); !pending.isEmpty(); ) {
            Value next = pending.pop();
            Budget.spend(2);
            next.cells().stream().filter(found::add).forEach(cell -> pending.add(cell.value()));
            if (next instanceof Value.Row row && row.cells().isEmpty()) {
                pending.addAll(row.elements());
            } else if (next instanceof Value.Prepared prepared) {
                prepared.uses().forEach(use -> found.add(use.rebinding()));
            } else if (next instanceof Value.Building building) {
                found.addAll(building.statements());
            } else if (next instanceof Value.Wrapped wrapped) {
                found.add(wrapped.wrapper());
            }
        }
        return found;
    }

    static boolean overlap(Value one, Value other) {
        return !Collections.disjoint(in(one), in(other));
    }

    /** Shares the objects of a value that its replacement no longer refers to, and returns the replacement. */
    static Value replace(Value before, Value after) {
        Set<Mutable> objects = in(before);
        if (!objects.isEmpty()) {
            Set<Mutable> kept = in(after);
            objects.stream().filter(each -> !kept.contains(each)).forEach(Mutable::share);
        }
        return after;
    }
}
