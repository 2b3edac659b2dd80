package dev.fencing.guard;

/** The versions of the generated guards. A database may still have the guards of an earlier release. */
public enum GuardVersion {
    /**
     * The guards of an earlier release. They check jobs as the current guards do, but make no exception for non-job
     * writers.
     */
    JOBS_ONLY,
    CURRENT
}
