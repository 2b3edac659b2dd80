package dev.fencing.code;

import java.util.Optional;

/** The class of {@code this}. A method whose SQL depends on it is evaluated once for each subclass. */
final class Receiver {

    private final Optional<Module.Known> type;
    private boolean needed;

    Receiver(Optional<Module.Known> type) {
        this.type = type;
    }

    /** Returns the class if it is known, and otherwise notes that the method must be evaluated per subclass. */
    Optional<Module.Known> require() {
        needed = true;
        return type;
    }

    boolean isNeeded() {
        return needed;
    }
}
