package dev.fencing.code.state;

import dev.fencing.code.resolve.ProgramIndex;
import java.util.Optional;

/** The class of {@code this}. A method whose SQL depends on it is evaluated once for each subclass. */
public final class Receiver {

    private final Optional<ProgramIndex.Known> type;
    private boolean needed;

    public Receiver(Optional<ProgramIndex.Known> type) {
        this.type = type;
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
