package dev.fencing.guard;

/** The generations of guards that may be installed in a database. */
public enum GuardVersion {
    /** Fences jobs like the current guards, but has no way in for writers that are not jobs. */
    JOBS_ONLY,
    CURRENT
}
