package dev.fencing.guard;

import java.util.Locale;

/** What a table's guards do with an unfenced write. */
public enum GuardMode {
    /** They accept the write and record it. */
    OBSERVE(GuardVersion.OBSERVING),
    /** They refuse the write. */
    ENFORCE(GuardVersion.CURRENT);

    private final GuardVersion version;

    GuardMode(GuardVersion version) {
        this.version = version;
    }

    /** Returns the guards that this release generates for the mode. */
    public GuardVersion version() {
        return version;
    }

    /** Returns the mode as a value of {@code fencing.guardMode}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
