package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.standby.Origin;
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

    JobInterceptor(
            Class<?> type,
            Map<Method, BeanJob> methods,
            BeanFactory beans,
            JobRecovery recovery,
            BooleanSupplier joinsTestTransaction) {
        this.type = type;
        this.methods = Map.copyOf(methods);
        this.beans = beans;
        this.recovery = recovery;
        this.joinsTestTransaction = joinsTestTransaction;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        BeanJob declared = methods.get(AopUtils.getMostSpecificMethod(invocation.getMethod(), type));
        if (declared == null) {
            return invocation.proceed();
        }
        JobMethod job = declared.method();
        String name = job.name().evaluate(invocation.getArguments(), beans);
        FencedJobs jobs = declared.runner();
        Origin origin = job.standsBy() ? recovery.originOf(declared, name, invocation) : null;
        if (origin != null) {
            jobs = jobs.from(origin);
        } else if (job.throwsAtOnce(jobs, name)) {
            jobs = jobs.withWait(Duration.ZERO);
        }
        try (OwnRuns.Call own = declared.ownRuns().open(name, invocation)) {
            Call call = new Call(invocation, own);
            if (run(job, jobs, name, call)) {
                own.succeed();
                return call.result;
            }
            boolean skips = switch (job.ifTaken()) {
                case SKIP -> true;
                case STAND_BY -> !(origin instanceof Origin.MainThread) || jobs.isDone(name);
                case THROW -> false;
                case THROW_UNLESS_DONE, WAIT -> job.minInterval().isPresent() && jobs.isDone(name);
            };
            if (!skips) {
                throw new LeaseTakenException(name);
            }
            if (!(origin instanceof Origin.Resumed)) {
                own.skip();
            }
        }
        if (job.ifTaken() == JobMethod.IfTaken.SKIP) {
            recovery.warnIfLastCall(declared, name);
        }
        return job.skippedResult();
    }

    Collection<BeanJob> jobs() {
        return methods.values();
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
        private final OwnRuns.Call own;
        private @Nullable Object result;
        private @Nullable SQLException sqlFailure;

        Call(MethodInvocation invocation, OwnRuns.Call own) {
            this.invocation = invocation;
            this.own = own;
        }

        void run() throws Exception {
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
