package dev.fencing.runtime.spring;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.job.Origin;
import dev.fencing.runtime.internal.job.OwnRuns;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs the {@code @FencedJob} methods of one bean under their leases, and passes other calls through. */
final class JobInterceptor implements MethodInterceptor {

    private final Class<?> type;
    private final Map<Method, BeanJob> methods;
    private final BeanFactory beans;
    private final JobRecovery recovery;
    private final BooleanSupplier joinsTestTransaction;
    private final PlainCalls plainCalls;

    JobInterceptor(
            Class<?> type,
            Map<Method, BeanJob> methods,
            BeanFactory beans,
            JobRecovery recovery,
            BooleanSupplier joinsTestTransaction,
            PlainCalls plainCalls) {
        this.type = type;
        this.methods = Map.copyOf(methods);
        this.beans = beans;
        this.recovery = recovery;
        this.joinsTestTransaction = joinsTestTransaction;
        this.plainCalls = plainCalls;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        BeanJob declared = methods.get(AopUtils.getMostSpecificMethod(invocation.getMethod(), type));
        if (declared == null) {
            return invocation.proceed();
        }
        if (plainCalls.areInEffect()) {
            return plainCalls.proceed(invocation);
        }
        JobMethod job = declared.method();
        String name = job.name().evaluate(invocation.getArguments(), beans);
        FencedJobs jobs = declared.jobs();
        jobs.transactions().requireDatabase();
        Origin origin = recovery.originOf(declared, name, invocation);
        try (OwnRuns.Call own = declared.open(name, invocation)) {
            Call call = new Call(invocation, own);
            boolean suspends = job.suspendsCaller() && TransactionSynchronizationManager.isActualTransactionActive();
            boolean hasRun = suspends
                    ? jobs.transactions()
                            .<Boolean, Exception>outsideTransaction(() -> run(declared, name, origin, call))
                    : run(declared, name, origin, call);
            if (hasRun) {
                own.succeed();
                return call.result;
            }
            if (!job.options().skips(origin, () -> jobs.isDone(name)) && !isTickDone(declared, name, invocation)) {
                throw new LeaseTakenException(name, declared.runner().pauseReason(JobId.of(name)));
            }
            if (!(origin instanceof Origin.Resumed)) {
                own.skip();
                recovery.skipped(declared, name);
            }
        }
        return job.skippedResult();
    }

    Collection<BeanJob> jobs() {
        return methods.values();
    }

    private static boolean isTickDone(BeanJob job, String name, MethodInvocation invocation) {
        return job.tick(invocation)
                .filter(tick -> job.runner().isDone(JobId.of(name), tick))
                .isPresent();
    }

    private boolean run(BeanJob job, String name, Origin origin, Call call) throws Exception {
        FencedJobs jobs = job.jobs();
        JobSpec spec = job.spec().withTick(job.tick(call.invocation));
        FencedJobs.Task<Exception> body;
        if (joinsTestTransaction.getAsBoolean()) {
            // The transaction of a @Transactional test outlasts the run, so the claim is checked on another connection.
            // The test will roll the work back, so the minimum interval is not applied.
            spec = spec.withMinInterval(Duration.ZERO).with(JobSpec.DEFAULTS.ifHeld());
            body = execution -> jobs.transactions().<Exception>joinTestTransaction(execution, call::run);
        } else if (job.method().keepsTransactions()) {
            body = jobs.<Exception>fencingEach(name, execution -> call.run());
        } else {
            body = jobs.<Exception>inOneTransaction(transaction -> call.run());
        }
        Map<String, Exception> failures = CallEntry.failures(call.invocation);
        try {
            Exception previous = failures.get(name);
            if (previous != null && job.runner().wasStopped(JobId.of(name))) {
                // An aspect such as @Retryable must not undo an operator's stop.
                throw previous;
            }
            return job.runner().run(spec, name, origin, body::run);
        } catch (Exception e) {
            if (call.hasBegun) {
                failures.put(name, e);
            }
            Exception translated = e instanceof SQLException own ? SpringFailures.translate(JobId.of(name), own) : e;
            // If the job's method threw an SQLException, its callers expect that exception, not Spring's translation.
            throw call.sqlFailure != null && translated instanceof DataAccessException ? call.sqlFailure : translated;
        }
    }

    private static final class Call {

        private final MethodInvocation invocation;
        private final OwnRuns.Call own;
        private boolean hasBegun;
        private @Nullable Object result;
        private @Nullable SQLException sqlFailure;

        Call(MethodInvocation invocation, OwnRuns.Call own) {
            this.invocation = invocation;
            this.own = own;
        }

        void run() throws Exception {
            hasBegun = true;
            own.begin();
            try {
                result = invocation.proceed();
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
