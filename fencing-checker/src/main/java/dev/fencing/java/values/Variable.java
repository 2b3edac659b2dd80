package dev.fencing.java.values;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.tree.Span;
import java.util.LinkedHashSet;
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
    /** What distinguishes the objects of one allocation site from all others; empty for a local variable. */
    private final Optional<Origin> origin;

    private final Set<Variable> referrers = new LinkedHashSet<>();
    private Value lastAssigned = Value.nothing();
    private boolean read;
    private boolean shared;
    private boolean element;
    /** Whether this cell may stand for several objects. */
    private boolean summary;

    private final Set<SqlUse> readers = new LinkedHashSet<>();

    record Origin(Memory.AllocationSite site, Class<?> kind, String name, String type) {}

    private Variable(
            Memory memory, String name, String type, Span declared, Optional<Value> initial, Optional<Origin> origin) {
        this.memory = memory;
        this.id = memory.nextId();
        this.name = name;
        this.type = type;
        this.declared = declared;
        this.initial = initial;
        this.origin = origin;
    }

    static Variable local(Memory memory, String name, String type, Span at) {
        return new Variable(memory, name, type, at, Optional.empty(), Optional.empty());
    }

    /** {@code preexisting} is whether the cell also has its contents on the paths that do not assign it. */
    static Variable cell(Memory memory, String name, String type, Span at, Value contents, boolean preexisting) {
        Class<?> kind = Sequences.isList(contents) ? Value.Row.class : contents.getClass();
        Optional<Value> initial = preexisting ? Optional.of(contents) : Optional.empty();
        return new Variable(
                memory, name, type, at, initial, Optional.of(new Origin(memory.site(at), kind, name, type)));
    }

    Optional<Origin> origin() {
        return origin;
    }

    boolean isLocal() {
        return origin.isEmpty();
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
        Value value = valueIn(memory.store()).current();
        return shared ? Lattice.unproved(value) : value;
    }

    Value valueIn(Store store) {
        return store.get(this).orElse(lastAssigned);
    }

    public void set(Value value) {
        referTo(value);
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

    void referTo(Value value) {
        value.cells().forEach(cell -> cell.referrers.add(this));
    }

    /** Whether another reference may still see this cell's old contents after a change through these cells. */
    boolean needsWeakUpdate(List<Variable> cells) {
        if (cells.size() == 1 && !summary) {
            return false;
        }
        Budget.spend(referrers.size());
        List<List<Variable>> references = referrers.stream()
                .flatMap(each -> each.memory.store().get(each).stream())
                .map(Value::cells)
                .filter(others -> others.contains(this))
                .toList();
        return element
                || (summary && references.size() > 1)
                || references.stream().anyMatch(others -> !others.equals(cells));
    }

    /** Lets this cell also stand for another object of its site, and returns whether that changes how it is updated. */
    boolean absorb(Variable other) {
        boolean weakened = !summary || (other.element && !element);
        summary = true;
        element |= other.element;
        readers.addAll(other.readers);
        if (other.shared) {
            share();
        }
        return weakened;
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
            memory.shared().add(this);
            elements.forEach(Mutable::share);
        }
    }

    public boolean isShared() {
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
