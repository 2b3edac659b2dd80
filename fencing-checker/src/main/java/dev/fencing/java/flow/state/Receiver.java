package dev.fencing.java.flow.state;

import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.values.Value;
import java.util.Optional;

/** The class of {@code this}. A method whose SQL depends on it is evaluated once for each subclass. */
public final class Receiver {

    private final Optional<ProgramIndex.Known> type;
    private final Optional<Value.Bean> fields;
    private Optional<Value> foreign = Optional.empty();
    private boolean needed;

    public Receiver(Optional<ProgramIndex.Known> type) {
        this(type, Optional.empty());
    }

    public Receiver(Optional<ProgramIndex.Known> type, Optional<Value.Bean> fields) {
        this.type = type;
        this.fields = fields;
    }

    /** Returns a receiver whose epoch no claim has returned. */
    public static Receiver foreign(Value object) {
        Receiver receiver = new Receiver(Optional.empty());
        receiver.foreign = Optional.of(object);
        return receiver;
    }

    /** Returns what {@code this} evaluates to: an object that holds no claim's epoch, or else the tracked one. */
    public Optional<Value> value() {
        return foreign.or(() -> fields);
    }

    /** Returns the fields of {@code this} if a caller has tracked the object since its creation. */
    public Optional<Value.Bean> fields() {
        return fields;
    }

    /** Returns the class if it is known, and otherwise notes that the method must be evaluated per subclass. */
    public Optional<ProgramIndex.Known> require() {
        needed = true;
        return type;
    }

    public boolean isNeeded() {
        return needed;
    }
}
