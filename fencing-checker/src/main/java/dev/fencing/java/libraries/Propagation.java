package dev.fencing.java.libraries;

import java.util.stream.Stream;

/** How one of Spring's transaction boundaries treats the transaction of its caller. */
public enum Propagation {
    MANDATORY,
    NESTED,
    NEVER,
    NOT_SUPPORTED,
    REQUIRED,
    REQUIRES_NEW,
    SUPPORTS,
    /** The setting, or the pool of the manager, is not known. Nothing that runs inside is proved by it. */
    UNKNOWN;

    public static Propagation named(String name) {
        return Stream.of(values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** Whether the code runs in its caller's transaction, if there is one. */
    public boolean joins() {
        return this == REQUIRED || this == MANDATORY || this == SUPPORTS;
    }

    /** Whether the code never runs without a transaction. */
    public boolean ensuresTransaction() {
        return this == REQUIRED || this == MANDATORY || this == REQUIRES_NEW || this == NESTED;
    }

    /** Returns what is left if a transaction that the boundary begins cannot be relied on. */
    public Propagation withoutOwnTransaction() {
        return joins() ? SUPPORTS : UNKNOWN;
    }
}
