package dev.fencing.code.value;

import dev.fencing.code.tree.Span;
import java.util.HashSet;
import java.util.Set;

/** Tracks which changes to an object happen on every path from its allocation to the current point. */
public final class Mutations {

    private static final Span NOWHERE = new Span(0, 0);
    private static final Value NONE = new Value.Definite(Set.of());

    private final Variable cell;

    public Mutations(Memory memory) {
        this(memory.allocate(NONE, NOWHERE));
    }

    private Mutations(Variable cell) {
        this.cell = cell;
    }

    /** Returns a tracker for an object that a join creates, between two nodes. */
    Mutations forJoin() {
        return new Mutations(cell.memory.preexisting("", NONE, NOWHERE));
    }

    public void record(Object change) {
        Set<Object> changes = new HashSet<>(definite());
        changes.add(change);
        cell.set(new Value.Definite(changes));
    }

    public boolean isDefinite(Object change) {
        return definite().contains(change);
    }

    private Set<Object> definite() {
        return ((Value.Definite) cell.value()).changes();
    }
}
