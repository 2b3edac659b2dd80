package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.job.CurrentRun;
import dev.fencing.runtime.internal.startup.TestRunners;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Lets a test with mocks call a job. A context that a test runner has started without any {@code DataSource} has no
 * lease to take and no commit to fence, so its jobs are plain calls. Thread-safe.
 */
final class PlainCalls {

    private final ListableBeanFactory beans;
    private final AtomicBoolean isLogged = new AtomicBoolean();

    /** Once false, it stays so, even while a closing context forgets its beans. */
    private volatile boolean isTestWithoutPool;

    /** Call it on the thread that starts the context. A timer or an {@code @Async} call has no runner on its stack. */
    PlainCalls(ListableBeanFactory beans) {
        this.beans = beans;
        this.isTestWithoutPool = TestRunners.isCalledByTest();
    }

    /** Counts lazy pools and those of parent contexts too. */
    private static boolean hasDataSource(ListableBeanFactory beans) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length > 0;
    }

    /** Whether the context is a test without a pool. Unlike {@link #areInEffect}, this does not create the runtime. */
    boolean isTestWithoutPool() {
        if (isTestWithoutPool && hasDataSource(beans)) {
            isTestWithoutPool = false;
        }
        return isTestWithoutPool;
    }

    boolean areInEffect() {
        if (isTestWithoutPool()
                && beans.getBeanProvider(FencedJobs.class).stream().anyMatch(PlainCalls::hasOwnPool)) {
            isTestWithoutPool = false;
        }
        return isTestWithoutPool;
    }

    @Nullable
    Object proceed(MethodInvocation call) throws Throwable {
        if (!isLogged.getAndSet(true)) {
            System.getLogger(FencedJobs.class.getName())
                    .log(
                            Level.WARNING,
                            "This test has no DataSource, so each @FencedJob is a plain call, without a lease or a transaction.");
        }
        // CurrentJob.firstStart() then has one value for the whole call, as in a real run.
        CurrentRun.Scope run = CurrentRun.get().enter();
        try (run) {
            return call.proceed();
        }
    }

    /** An application may build its runtime on a pool that is no bean. */
    private static boolean hasOwnPool(FencedJobs jobs) {
        return !TestFrameworks.isMock(jobs) && jobs.transactions().hasDatabase();
    }
}
