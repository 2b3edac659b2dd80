package dev.fencing.runtime.spring;

import org.springframework.beans.factory.ListableBeanFactory;

/** What the Boot integration needs of this package. Not part of the API. */
public final class InternalAccess {

    private InternalAccess() {}

    /** Throws if the jobs of a class cannot run. It does not initialize the class. */
    public static void check(FencedJobPostProcessor jobs, Class<?> type) {
        jobs.check(type);
    }

    /** Whether a test runner on this thread is starting a context that has no pool, so that jobs are plain calls. */
    public static boolean isTestWithoutDataSource(ListableBeanFactory beans) {
        return new PlainCalls(beans).isTestWithoutPool();
    }
}
