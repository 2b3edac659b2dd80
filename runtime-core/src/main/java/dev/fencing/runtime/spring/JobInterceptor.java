package dev.fencing.runtime.spring;

import dev.fencing.runtime.JobId;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.log.LogAccessor;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs the {@code @FencedJob} methods of one bean under their leases, and passes other calls through. */
final class JobInterceptor implements MethodInterceptor {

    private static final LogAccessor LOGGER = new LogAccessor(FencedJobs.class);

    private final Class<?> type;
    private final Map<Method, JobMethod> methods;
    private final Supplier<FencedJobs> defaults;
    private final Map<Method, FencedJobs> runners = new ConcurrentHashMap<>();
    private final BooleanSupplier joinsTestTransaction;

    JobInterceptor(
            Class<?> type,
            Map<Method, JobMethod> methods,
            Supplier<FencedJobs> defaults,
            BooleanSupplier joinsTestTransaction) {
        this.type = type;
        this.methods = Map.copyOf(methods);
        this.defaults = defaults;
        this.joinsTestTransaction = joinsTestTransaction;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        JobMethod job = methods.get(AopUtils.getMostSpecificMethod(invocation.getMethod(), type));
        if (job == null) {
            return invocation.proceed();
        }
        String name = job.name().evaluate(invocation.getArguments());
        FencedJobs jobs = runner(job);
        if (job.throwsAtOnce(jobs, name)) {
            jobs = jobs.withWait(Duration.ZERO);
        }
        Call call = new Call(invocation);
        if (run(job, jobs, name, call)) {
            return call.result;
        }
        boolean skips = switch (job.ifTaken()) {
            case SKIP, STAND_BY -> true;
            case THROW -> false;
            case THROW_UNLESS_DONE, WAIT -> job.minInterval().isPresent() && jobs.isDone(name);
        };
        if (!skips) {
            throw new LeaseTakenException(name);
        }
        LOGGER.debug(() -> "Skipped the job " + JobId.of(name).printable() + ", because its name is taken.");
        return job.skippedResult();
    }

    /** Tells the listeners about the jobs before their first run, so that a job that never runs has metrics too. */
    void declareJobs() {
        methods.values().forEach(this::runner);
    }

    private FencedJobs runner(JobMethod job) {
        FencedJobs base = defaults.get();
        return runners.computeIfAbsent(job.method(), unused -> job.configure(base));
    }

    private boolean run(JobMethod job, FencedJobs jobs, String name, Call call) throws Exception {
        JobThread.Body<Boolean, Exception> run = () -> job.keepsTransactions()
                ? jobs.<Exception>executeFencedIfFree(name, execution -> call.run())
                : jobs.<Exception>runIfFree(name, transaction -> call.run());
        try {
            if (job.suspendsCaller() && TransactionSynchronizationManager.isActualTransactionActive()) {
                return jobs.transactions().outsideTransaction(run);
            }
            return joinsTestTransaction.getAsBoolean()
                    ? jobs.<Exception>joinTestTransaction(name, execution -> call.run())
                    : run.run();
        } catch (DataAccessException translated) {
            // If the job's method threw an SQLException, its callers expect that exception, not Spring's translation.
            throw call.sqlFailure != null ? call.sqlFailure : translated;
        }
    }

    private static final class Call {

        private final MethodInvocation invocation;
        private final Thread caller = Thread.currentThread();
        private @Nullable Object result;
        private @Nullable SQLException sqlFailure;

        Call(MethodInvocation invocation) {
            this.invocation = invocation;
        }

        void run() throws Exception {
            try {
                // On a standby thread, aspects need the invocation to be exposed again.
                result = Thread.currentThread() == caller
                        ? invocation.proceed()
                        : ExposeInvocationInterceptor.INSTANCE.invoke(invocation);
            } catch (SQLException e) {
                sqlFailure = e;
                throw e;
            } catch (Exception | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new UndeclaredThrowableException(e);
            }
        }
    }
}
