package dev.fencing.database.guards;

import java.util.Optional;

/** The versions of the generated guards, newest first. A database may still have any of them. */
public enum GuardVersion {
    /** Guards that read their mode from {@link ModeTable}. */
    CURRENT,
    /** Guards whose messages say "To repair". They need not be replaced. */
    WITH_REPAIR_ADVICE,
    /** Guards that differ only in their messages. They need not be replaced. */
    WITHOUT_REPAIR_ADVICE,
    /** Guards with the same conditions that always refuse. */
    ENFORCING,
    /** Guards with the same conditions that always accept and record. */
    OBSERVING,
    /** Guards that refuse the same stale writes, but also refuse non-job writers. */
    JOBS_ONLY;

    /** Returns the mode that is built into these guards, or empty if they read it from the table. */
    public Optional<GuardMode> fixedMode() {
        return switch (this) {
            case CURRENT, WITH_REPAIR_ADVICE, WITHOUT_REPAIR_ADVICE -> Optional.empty();
            case OBSERVING -> Optional.of(GuardMode.OBSERVE);
            case ENFORCING, JOBS_ONLY -> Optional.of(GuardMode.ENFORCE);
        };
    }
}
