package dev.fencing.runtime.spring;

/** Lets the Boot integration check a job that is no bean. Not part of the API. */
public final class InternalAccess {

    private InternalAccess() {}

    /** Throws if the jobs of a class cannot run. It does not initialize the class. */
    public static void check(FencedJobPostProcessor jobs, Class<?> type) {
        jobs.check(type);
    }
}
