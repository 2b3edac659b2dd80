package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.log.LogAccessor;
import org.springframework.expression.ExpressionException;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Runs the {@code @FencedJob} methods of beans through the {@link FencedJobs} bean. It stops startup if such a method
 * could run unfenced, except in a test without any {@code DataSource}, where a job is a plain call. Every Boot
 * application has it; in others, {@code @Import} this class.
 */
public final class FencedJobPostProcessor
        implements BeanPostProcessor, SmartInstantiationAwareBeanPostProcessor, SmartInitializingSingleton, Ordered {

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final SingletonSupplier<FencedJobs> jobs;
    private final SingletonSupplier<String> application;
    private final EarlyProxies earlyProxies;
    private final JobRecovery recovery;
    private final PlainCalls plainCalls;
    private final @Nullable UnproxiedQuartzJobs quartz;
    private final AtomicBoolean hasSeenJob = new AtomicBoolean();

    /** The methods whose warnings have been logged, since a class may have many beans. */
    private final Set<Method> checked = ConcurrentHashMap.newKeySet();

    /** Creates the post-processor. It looks up {@code FencedJobs} later, because it is created before other beans. */
    public FencedJobPostProcessor(ConfigurableApplicationContext context, ObjectProvider<FencedJobs> jobs) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.jobs = SingletonSupplier.of(jobs::getObject);
        this.application = SingletonSupplier.of(() -> JobOwners.application(context));
        this.earlyProxies = new EarlyProxies(beans);
        this.recovery = new JobRecovery(context);
        this.plainCalls = new PlainCalls(beans);
        this.quartz = ClassUtils.isPresent("org.quartz.Scheduler", getClass().getClassLoader())
                ? new UnproxiedQuartzJobs(beans)
                : null;
    }

    /** Returns whether the class declares or inherits a {@code @FencedJob} method. */
    public static boolean appliesTo(Class<?> type) {
        return !JobMethods.of(type).isEmpty();
    }

    @Override
    public int getOrder() {
        return Proxies.ORDER;
    }

    @Override
    public Class<?> determineBeanType(Class<?> type, String name) {
        return appliesTo(type) ? Proxies.subclassAheadOfTime(type, Proxies::canSubclassJob) : type;
    }

    @Override
    public Object getEarlyBeanReference(Object bean, String name) {
        if (!isJob(bean)) {
            return bean;
        }
        Object proxy = fence(bean, name);
        earlyProxies.remember(name, proxy);
        return proxy;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        // A post-processor that is added only now comes after all auto-proxy creators, and still sees this bean.
        if (!hasSeenJob.get() && isJob(bean) && !hasSeenJob.getAndSet(true)) {
            beans.addBeanPostProcessor(new RepeatedTransactions());
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (quartz != null) {
            quartz.watch(bean);
        }
        return isJob(bean) ? fence(earlyProxies.proxyOf(bean, name), name) : bean;
    }

    /**
     * Stops startup if a bean with a {@code @FencedJob} method has bypassed this post-processor, or if there is such a
     * bean but no {@code FencedJobs} bean. A test that allows fixtures or has no {@code DataSource} may lack the
     * latter.
     */
    @Override
    public void afterSingletonsInstantiated() {
        Set<BeanJob> declared = new LinkedHashSet<>();
        for (String name : beans.getSingletonNames()) {
            Object bean = beans.getSingleton(name);
            if (bean == null || !isJob(bean)) {
                continue;
            }
            if (JobProxy.hasJobAdvice(bean)) {
                JobProxy.restoreEntry(bean);
                declared.addAll(JobProxy.interceptor(bean).orElseThrow().jobs());
            } else if (!plainCalls.areInEffect()) {
                throw new IllegalStateException(
                        "The @FencedJob methods of the bean " + name + " would run unfenced, because"
                                + " it was registered as a finished object, or created early for a post-processor."
                                + " Define it as an ordinary bean, and let post-processors inject it with @Lazy.");
            }
        }
        LaterBeans.types(beans).forEach(this::requireChoices);
        if (quartz != null) {
            quartz.start(context);
        }
        if (!declared.isEmpty() && plainCalls.areInEffect()) {
            return;
        }
        if (!declared.isEmpty()
                && allowsFixtures()
                && beans.getBeanProvider(FencedJobs.class).stream().findAny().isEmpty()) {
            // A test slice has no runtime, but has the jobs of the application's class. Calling one throws.
            return;
        }
        // Tell the listeners about the jobs before their first run, so that a job that never runs has metrics too.
        declared.forEach(BeanJob::jobs);
        recovery.start(List.copyOf(declared), allowsFixtures());
        if (!declared.isEmpty() && !jobs.obtain().transactions().isWrapped()) {
            new LogAccessor(getClass())
                    .warn("Only the one transaction of each @FencedJob is fenced, and jobs with Transactions.EACH will"
                            + " fail, because the pool is not wrapped. " + SpringFailures.WRAP_THE_POOL);
        }
    }

    private Object fence(Object bean, String name) {
        if (!ClassUtils.isPresent(
                "org.springframework.transaction.TransactionDefinition",
                getClass().getClassLoader())) {
            throw new IllegalStateException(
                    "The @FencedJob methods of the bean " + name + " need Spring's transactions."
                            + " Add spring-boot-starter-jdbc or spring-boot-starter-data-jpa.");
        }
        if (JobProxy.hasJobAdvice(bean)) {
            return bean;
        }
        Class<?> type = typeOf(bean);
        refuseOutdated(type);
        Set<Method> annotated = JobMethods.of(type);
        for (Method method : annotated) {
            Optional<String> problem = JobSignature.problem(method, bean, type, lifecycleMethods(name, type));
            if (problem.isPresent()) {
                throw invalid(method, problem.get());
            }
        }
        JobProxy proxy = namingMethodOnFailure(annotated.iterator().next(), () -> JobProxy.of(bean));
        Map<Method, BeanJob> methods = new HashMap<>();
        for (Method method : annotated) {
            JobMethod job = read(method, () -> JobMethod.of(method, this::resolve, proxy.transaction(method, type)));
            methods.put(method, new BeanJob(name, bean, job, jobs::obtain, application::obtain));
        }
        proxy.add(new JobInterceptor(type, methods, beans, recovery, this::joinsTestTransaction, plainCalls));
        return proxy.bean();
    }

    /**
     * Makes the checks of {@link #fence} without an object, because the class's static initializer may have to run
     * later.
     */
    void check(Class<?> type) {
        refuseOutdated(type);
        for (Method method : JobMethods.of(type)) {
            Optional<String> problem = JobSignature.problem(method, null, type, lifecycleMethods(type.getName(), type));
            if (problem.isPresent()) {
                throw invalid(method, problem.get());
            }
            read(method, () -> JobMethod.of(method, this::resolve, JobProxy.transactionAhead(method, type)));
        }
    }

    /**
     * Checks a lazy or prototype bean now, so that it does not fail long after a deployment. The other checks must wait
     * for its object.
     */
    private void requireChoices(Class<?> type) {
        if (!appliesTo(type)) {
            return;
        }
        refuseOutdated(type);
        for (Method method : JobMethods.of(type)) {
            try {
                new JobAnnotation(method, this::resolveIfKnown).requireChoices();
            } catch (IllegalArgumentException e) {
                throw invalid(method, String.valueOf(e.getMessage()));
            }
        }
    }

    private static void refuseOutdated(Class<?> type) {
        JobMethods.outdated(type).forEach((method, problem) -> {
            throw invalid(method, problem);
        });
    }

    private JobMethod read(Method method, Supplier<JobMethod> settings) {
        JobMethod job = namingMethodOnFailure(method, settings);
        for (String referenced : job.name().beans()) {
            // A plain call does not evaluate the name.
            if (!beans.containsBean(referenced) && !plainCalls.isTestWithoutPool()) {
                throw invalid(method, "Its name refers to the bean " + referenced + ", which does not exist.");
            }
        }
        if (checked.add(method)) {
            JobWarnings.log(job);
            ManualAcknowledgement.warnOf(job);
        }
        return job;
    }

    /**
     * Whether the bean has a {@code @FencedJob} method to intercept. A scoped proxy has none, because it delegates to a
     * bean that is intercepted itself. This method must not load {@link JobProxy}, which needs spring-tx: an
     * application without jobs may lack that.
     */
    private static boolean isJob(Object bean) {
        return !(bean instanceof ScopedObject) && appliesTo(typeOf(bean)) && !TestFrameworks.isMock(bean);
    }

    /**
     * Returns the class in which to look for {@code @FencedJob}. For most proxies that is the target's class, but a
     * Spring Data repository has its annotations on the proxy's interface.
     */
    private static Class<?> typeOf(Object bean) {
        Class<?> target = AopProxyUtils.ultimateTargetClass(bean);
        return ClassUtils.getUserClass(appliesTo(target) ? target : bean.getClass());
    }

    private Set<String> lifecycleMethods(String name, Class<?> type) {
        Set<String> methods = new HashSet<>();
        if (InitializingBean.class.isAssignableFrom(type)) {
            methods.add("afterPropertiesSet");
        }
        if (DisposableBean.class.isAssignableFrom(type)) {
            methods.add("destroy");
        }
        if (AutoCloseable.class.isAssignableFrom(type)) {
            methods.add("close");
        }
        if (beans.containsBeanDefinition(name)
                && beans.getMergedBeanDefinition(name) instanceof AbstractBeanDefinition definition) {
            Stream.of(definition.getInitMethodNames(), definition.getDestroyMethodNames())
                    .filter(Objects::nonNull)
                    .forEach(names -> methods.addAll(List.of(names)));
        }
        return methods;
    }

    /**
     * Resolves <code>${…}</code> placeholders, and throws for an unknown property. The bean factory alone leaves it in
     * the text if the application has no placeholder configurer.
     */
    private String resolve(String text) {
        return context.getEnvironment()
                .resolveRequiredPlaceholders(Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), ""));
    }

    /** A missing property may be added before the bean is created. */
    private String resolveIfKnown(String text) {
        try {
            return resolve(text);
        } catch (IllegalArgumentException unknown) {
            return text;
        }
    }

    /** The search for the bean comes last, because it visits every bean of the application. */
    private boolean joinsTestTransaction() {
        return TestFrameworks.isInTestTransaction() && allowsFixtures();
    }

    private boolean allowsFixtures() {
        return beans.getBeanNamesForType(FixtureWritesPostProcessor.class, false, false).length > 0;
    }

    private static <T> T namingMethodOnFailure(Method method, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException | ExpressionException e) {
            IllegalStateException failure = invalid(method, String.valueOf(e.getMessage()));
            // Added as suppressed, not as the cause, so that the root cause in the stack trace names the job's method.
            failure.addSuppressed(e);
            throw failure;
        }
    }

    private static IllegalStateException invalid(Method method, String problem) {
        return new IllegalStateException("@FencedJob cannot be applied to "
                + method.getDeclaringClass().getName() + "." + method.getName() + ". " + problem);
    }
}
