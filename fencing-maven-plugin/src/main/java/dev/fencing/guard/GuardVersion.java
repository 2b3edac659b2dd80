package dev.fencing.guard;

/** The generations of guards that may be installed in a database. */
public enum GuardVersion {
    /** Fences jobs like the current guards, but refuses non-job writers. */
    JOBS_ONLY,
    CURRENT
}
