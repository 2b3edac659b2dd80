package dev.fencing.runtime.spring;

import dev.fencing.runtime.Execution;
import dev.fencing.runtime.internal.job.JobRunner;
import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.job.OwnRuns;
import dev.fencing.runtime.internal.store.Tick;
import dev.fencing.runtime.internal.store.WorkerColumn.Owner;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.function.SingletonSupplier;

/** A {@code @FencedJob} method of one bean. Thread-safe. */
final class BeanJob {

    private final String beanName;
    private final Object target;
    private final JobMethod method;
    private final SingletonSupplier<FencedJobs> jobs;
    private final SingletonSupplier<Owner> owner;
    private final OwnRuns ownRuns;

    BeanJob(
            String beanName,
            Object bean,
            JobMethod method,
            Supplier<FencedJobs> defaults,
            Supplier<String> application) {
        this.beanName = beanName;
        this.target = innermost(bean);
        this.method = method;
        this.jobs = SingletonSupplier.of(() -> method.configure(defaults.get()));
        this.owner = SingletonSupplier.of(() -> JobOwners.of(application.get(), beanName, method.method()));
        this.ownRuns = new OwnRuns(method.options(), method.name().constant().isPresent());
    }

    String beanName() {
        return beanName;
    }

    JobMethod method() {
        return method;
    }

    OwnRuns.Call open(String name, MethodInvocation invocation) {
        Object[] data = IntStream.range(0, method.method().getParameterCount())
                .filter(i -> JobWarnings.isData(method.method(), i))
                .mapToObj(i -> invocation.getArguments()[i])
                .toArray();
        return ownRuns.open(name, data, CallEntry.identity(invocation));
    }

    /** The first call tells the listeners about the job. */
    FencedJobs jobs() {
        return jobs.obtain();
    }

    JobRunner<Execution> runner() {
        return jobs().runner();
    }

    JobSpec spec() {
        JobSpec spec = method.options()
                .applyTo(jobs().spec())
                .withConstantName(method.name().constant().isPresent());
        return method.options().standsBy() ? spec.declaredAs(method.name().template(), owner.obtain()) : spec;
    }

    /** Returns the tick, if the job's cron timer has made this call. */
    Optional<Tick> tick(MethodInvocation invocation) {
        return CallEntry.scheduledTime(this, invocation).map(time -> Tick.of(owner.obtain(), time));
    }

    boolean sharesNameWith(BeanJob other) {
        return method.name().template().equals(other.method.name().template());
    }

    /** Whether the object is this job's bean or a proxy of it. */
    @SuppressWarnings("ReferenceEquality")
    boolean belongsTo(Object bean) {
        return innermost(bean) == target;
    }

    boolean isCalledBy(Object bean, Method called) {
        return belongsTo(bean)
                && called.getName().equals(method.method().getName())
                && Arrays.equals(called.getParameterTypes(), method.method().getParameterTypes());
    }

    private static Object innermost(Object bean) {
        Object inner = AopProxyUtils.getSingletonTarget(bean);
        return inner == null ? bean : innermost(inner);
    }
}
