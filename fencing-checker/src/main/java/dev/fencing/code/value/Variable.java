package dev.fencing.code.value;

import dev.fencing.code.tree.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A local variable, parameter or heap cell. Its value is in the current {@link Store}. */
public final class Variable {

    final Memory memory;
    final int id;
    final Optional<Value> initial;
    private final String name;
    private final String type;
    private final Span declared;
    private final List<Variable> referrers = new ArrayList<>();
    private Value lastAssigned = Value.nothing();
    private boolean read;

    Variable(Memory memory, String name, String type, Span declared, Optional<Value> initial) {
        this.memory = memory;
        this.id = memory.nextId();
        this.name = name;
        this.type = type;
        this.declared = declared;
        this.initial = initial;
    }

    public String name() {
        return name;
    }

    /** Returns the qualified type, or an empty string if it is unknown. */
    public String type() {
        return type;
    }

    public Span declared() {
        return declared;
    }

    public Value value() {
        return memory.store().get(this).orElse(lastAssigned).current();
    }

    public void set(Value value) {
        value.cells().forEach(cell -> cell.referrers.add(this));
        lastAssigned = value;
        memory.set(this, value);
    }

    /** Whether this cell can also be reached through a reference that may point to different cells. */
    boolean hasOtherReferrer(List<Variable> cells) {
        return referrers.stream()
                .flatMap(each -> each.memory.store().get(each).stream())
                .map(Value::cells)
                .anyMatch(others -> others.contains(this) && !others.equals(cells));
    }

    public void read() {
        read = true;
    }

    public boolean isRead() {
        return read;
    }
}
