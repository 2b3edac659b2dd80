package dev.fencing.java.values;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.tree.Span;
import java.util.HashSet;
import java.util.Set;

/** Tracks which changes to an object happen on every path from its allocation to the current point. */
public final class Mutations {

    private static final Span NOWHERE = new Span(0, 0);
    private static final Value NONE = new Value.Definite(Set.of());

    private final Variable cell;

    public Mutations(Memory memory) {
        cell = memory.allocate(NONE, NOWHERE);
    }

    public void record(Object change) {
        Set<Object> changes = new HashSet<>(definite());
        Budget.spend(changes.size());
        changes.add(change);
        cell.set(new Value.Definite(changes));
    }

    public boolean isDefinite(Object change) {
        return definite().contains(change);
    }

    private Set<Object> definite() {
        return ((Value.Definite) cell.value()).changes();
    }

    void share() {
        cell.share();
    }

    /** Whether there may be further changes that were not recorded. */
    boolean isShared() {
        return cell.isShared();
    }
}
