package dev.fencing.database.guards;

import java.util.Locale;

/** What a table's guards do with an unfenced write. */
public enum GuardMode {
    /** They accept the write and record it. */
    OBSERVE,
    /** They refuse the write. */
    ENFORCE;

    /** Returns the mode as a value of {@code fencing.guardMode}, and as {@link ModeTable} stores it. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
