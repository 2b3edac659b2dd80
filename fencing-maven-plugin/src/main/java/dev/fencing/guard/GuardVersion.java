package dev.fencing.guard;

/** The versions of the generated guards. A database may still have the guards of an earlier release. */
public enum GuardVersion {
    /**
     * The guards of an earlier release. They refuse the same stale writes as the current guards, and also all writes by
     * non-job writers.
     */
    JOBS_ONLY,
    CURRENT
}
