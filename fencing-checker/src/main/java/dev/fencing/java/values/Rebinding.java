package dev.fencing.java.values;

import dev.fencing.java.syntax.tree.Span;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Determines whether the recorded bindings of a statement are the ones in effect when it is executed. */
public final class Rebinding implements Mutable {
    private static final Span NOWHERE = new Span(0, 0);

    /** For each parameter that receives the epoch, whether it holds it on the current path. */
    private final Map<String, Variable> epochs = new HashMap<>();

    private Optional<Variable> lastAppend = Optional.empty();
    private boolean escaped;
    private boolean shared;
    private boolean executed;
    private boolean open;
    private boolean batched;
    private boolean unproved;

    /**
     * A path that skips the call leaves the parameter unbound, which is harmless unless other code may have bound it.
     */
    public void bindEpoch(String parameter, Memory memory) {
        epochs.computeIfAbsent(
                        parameter,
                        key -> memory.preexisting("", escaped || open ? Value.unknown() : Value.claim(), NOWHERE))
                .set(Value.claim());
    }

    /** Notes a call that binds the next position, which is known only if every path made the previous one. */
    public void append(Memory memory) {
        unproved |= lastAppend.filter(made -> !made.value().isClaim()).isPresent();
        lastAppend = Optional.of(memory.preexisting("", Value.unknown(), NOWHERE));
        lastAppend.get().set(Value.claim());
    }

    @Override
    public void escape() {
        escaped = true;
        epochs.values().forEach(cell -> cell.set(Value.unknown()));
    }

    @Override
    public void share() {
        shared = true;
    }

    /** Notes that parameters with unknown names were bound. */
    void open() {
        open = true;
    }

    /** Takes the bindings for one row of a batch. Those at its execution then no longer matter. */
    public void batch() {
        batched = false;
        execute();
        batched = true;
    }

    void execute() {
        executed = true;
        unproved |= shared;
        unproved |= !batched
                && (epochs.isEmpty()
                        ? escaped
                        : !epochs.values().stream()
                                .allMatch(cell -> cell.value().isClaim()));
    }

    boolean isUnproved() {
        return unproved || (shared && !executed);
    }
}
