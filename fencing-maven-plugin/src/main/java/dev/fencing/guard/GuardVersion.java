package dev.fencing.guard;

/** The versions of the generated guards. A database may still have the guards of an earlier release. */
public enum GuardVersion {
    /**
     * The guards that an earlier release generated. They refuse the same stale writes as the current guards, but also
     * refuse non-job writers, which the current guards accept.
     */
    JOBS_ONLY,
    CURRENT,
    /** Guards with the current conditions that record a write in {@link ObservedWrites} instead of refusing it. */
    OBSERVING
}
