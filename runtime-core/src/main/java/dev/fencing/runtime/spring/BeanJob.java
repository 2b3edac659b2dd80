package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.function.SingletonSupplier;

/** A {@code @FencedJob} method of one bean. Thread-safe. */
final class BeanJob {

    private static final Pattern MARK = Pattern.compile(" #[0-9a-f]{8}\\b");

    private final String beanName;
    private final Object target;
    private final JobMethod method;
    private final SingletonSupplier<FencedJobs> runner;
    private final OwnRuns ownRuns;
    private volatile String mark = "";

    BeanJob(String beanName, Object bean, JobMethod method, Supplier<FencedJobs> defaults) {
        this.beanName = beanName;
        this.target = innermost(bean);
        this.method = method;
        this.runner = SingletonSupplier.of(() -> method.configure(defaults.get()));
        this.ownRuns = new OwnRuns(method);
    }

    String beanName() {
        return beanName;
    }

    JobMethod method() {
        return method;
    }

    OwnRuns ownRuns() {
        return ownRuns;
    }

    /** The first call tells the listeners about the job. */
    FencedJobs runner() {
        return mark.isEmpty() ? runner.obtain() : runner.obtain().withWorkerNote(mark);
    }

    /** Makes the lease's row show which method has begun a run. That matters if several share a name. */
    void markRuns() {
        mark = " #"
                + HexFormat.of().toHexDigits((beanName + "." + method.method().getName()).hashCode());
    }

    boolean hasMarked(String worker) {
        return !mark.isEmpty() && worker.contains(mark);
    }

    static boolean isMarked(String worker) {
        return MARK.matcher(worker).find();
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
