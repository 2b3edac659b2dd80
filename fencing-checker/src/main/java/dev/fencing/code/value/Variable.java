package dev.fencing.code.value;

import dev.fencing.code.tree.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A local variable, parameter or heap cell. Its value is in the current {@link Store}. */
public final class Variable implements Mutable {

    final Memory memory;
    final int id;
    final Optional<Value> initial;
    private final String name;
    private final String type;
    private final Span declared;
    private final List<Variable> referrers = new ArrayList<>();
    private Value lastAssigned = Value.nothing();
    private boolean read;
    private boolean shared;
    private boolean element;
    private final List<SqlUse> readers = new ArrayList<>();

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
        Value value = memory.store().get(this).orElse(lastAssigned).current();
        return shared ? Lattice.unproved(value) : value;
    }

    public void set(Value value) {
        value.cells().forEach(cell -> cell.referrers.add(this));
        if (shared) {
            Mutable.in(value).forEach(Mutable::share);
        }
        if (!(value instanceof Value.Contents next
                && !readers.isEmpty()
                && Value.Contents.of(value()).keepsClaimsIn(next.entries()))) {
            readers.forEach(use -> use.mark(
                    value instanceof Value.Contents || Sequences.isList(value)
                            ? SqlUse.Trait.REBOUND
                            : SqlUse.Trait.INCOMPLETE));
        }
        lastAssigned = value;
        memory.set(this, value);
    }

    /** Whether this cell can also be reached through a reference that may point to different cells. */
    boolean hasOtherReferrer(List<Variable> cells) {
        return element
                || referrers.stream()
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

    @Override
    public void escape() {
        Value before = value();
        set(Mutable.replace(before, Lattice.unproved(before)));
    }

    @Override
    public void share() {
        if (!shared) {
            Set<Mutable> elements = Mutable.in(value());
            shared = true;
            elements.forEach(Mutable::share);
        }
    }

    boolean isShared() {
        return shared;
    }

    /** Notes that a list refers to this cell. */
    void markElement() {
        element = true;
    }

    /** Notes statements that may read this cell at any later time, so that a change to it withdraws their proof. */
    public void readLaterBy(List<SqlUse> uses) {
        readers.addAll(uses);
    }
}
