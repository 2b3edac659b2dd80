package dev.fencing.runtime.spring;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Makes guards accept the writes of {@code @NonJobWriter} beans, during the call and in the rest of the transaction
 * that is open when a method is called. It does nothing on a thread that is running a job. Boot's auto-configuration
 * registers it.
 */
public final class NonJobWriterPostProcessor
        implements BeanPostProcessor,
                SmartInstantiationAwareBeanPostProcessor,
                BeanFactoryAware,
                EnvironmentAware,
                Ordered {

    private final SingletonSupplier<Optional<FencedTransactions>> transactions;
    private final Map<Class<?>, NonJobMethods> methods = new ConcurrentHashMap<>();
    private final BackgroundWrites background = new BackgroundWrites();

    /** Absent if this post-processor is not a bean itself. It then does not support circular references. */
    private Optional<EarlyProxies> earlyProxies = Optional.empty();

    private @Nullable BeanDefinitionRegistry definitions;

    /**
     * Creates the post-processor. The supplier is called on first use, because post-processors are created before other
     * beans. It is needed only for a pool that {@link FencingDataSourcePostProcessor} does not wrap, and may return
     * null.
     */
    public NonJobWriterPostProcessor(Supplier<@Nullable FencedTransactions> transactions) {
        this.transactions = SingletonSupplier.of(() -> Optional.ofNullable(transactions.get()));
    }

    /** Returns whether the class declares or inherits {@code @NonJobWriter}, on itself or on a method. */
    public static boolean appliesTo(Class<?> type) {
        return !NonJobMethods.of(type).isEmpty();
    }

    /** Returns how many writes were attempted on threads that were neither in a job nor serving a request. */
    public long backgroundWrites() {
        return background.count();
    }

    @Override
    public void setEnvironment(Environment environment) {
        background.setRefuses(environment.getProperty(BackgroundWrites.PROPERTY, Boolean.class, false));
    }

    @Override
    public int getOrder() {
        return Proxies.ORDER;
    }

    @Override
    public void setBeanFactory(BeanFactory beans) {
        earlyProxies = Optional.of(new EarlyProxies((ConfigurableBeanFactory) beans));
        definitions = beans instanceof BeanDefinitionRegistry registry ? registry : null;
    }

    @Override
    public Class<?> determineBeanType(Class<?> type, String name) {
        return appliesTo(type) ? Proxies.subclassAheadOfTime(type, Proxies::canSubclass) : type;
    }

    @Override
    public Object getEarlyBeanReference(Object bean, String name) {
        if (earlyProxies.isEmpty() || methodsOf(bean).isEmpty()) {
            return bean;
        }
        Object proxy = advise(bean, name);
        earlyProxies.get().remember(name, proxy);
        return proxy;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return methodsOf(bean).isEmpty()
                ? bean
                : advise(earlyProxies.map(early -> early.proxyOf(bean, name)).orElse(bean), name);
    }

    private NonJobMethods methodsOf(Object bean) {
        // Most proxied beans have the annotation on the target's class, but a Spring Data repository has it on the
        // proxy's interface.
        NonJobMethods onTarget = methods.computeIfAbsent(AopUtils.getTargetClass(bean), NonJobMethods::of);
        return onTarget.isEmpty() ? methods.computeIfAbsent(bean.getClass(), NonJobMethods::of) : onTarget;
    }

    private Object advise(Object bean, String name) {
        if (bean instanceof Advised proxy && Stream.of(proxy.getAdvisors()).anyMatch(this::isOwn)) {
            return bean;
        }
        NonJobAdvice advice = new NonJobAdvice(methodsOf(bean), transactions, background);
        if (bean instanceof Advised proxy && !proxy.isFrozen()) {
            proxy.addAdvice(afterThreadSwitch(proxy.getAdvisors()), advice);
            return bean;
        } else if (!Proxies.canSubclass(bean.getClass())) {
            warnOfGuards(ClassUtils.getUserClass(bean), name);
            return bean;
        }
        Advised proxy = Proxies.subclass(bean);
        proxy.addAdvice(advice);
        return proxy;
    }

    private void warnOfGuards(Class<?> type, String name) {
        if (!GuardedTables.mayBeWrittenBy(type, definitions)) {
            return;
        }
        // Otherwise the final methods are those of Spring's subclass.
        String remedy = Proxies.canSubclass(type)
                ? "Move the method out of the @Configuration class"
                : "Remove final modifiers and private constructors";
        System.getLogger(getClass().getName())
                .log(
                        Level.WARNING,
                        "The @NonJobWriter bean " + name + " cannot be proxied, so guards refuse its writes. " + remedy
                                + ", or call FencedTransactions.declareNonJobWrite() in each transaction.");
    }

    private boolean isOwn(Advisor advisor) {
        return advisor.getAdvice() instanceof NonJobAdvice advice
                && advice.transactions().equals(transactions);
    }

    private static int afterThreadSwitch(Advisor[] advisors) {
        int position = advisors.length;
        while (position > 0 && !(advisors[position - 1].getAdvice() instanceof AsyncExecutionInterceptor)) {
            position--;
        }
        return position;
    }

    private record NonJobAdvice(
            NonJobMethods declared,
            SingletonSupplier<Optional<FencedTransactions>> transactions,
            BackgroundWrites background)
            implements MethodInterceptor {

        @Override
        public @Nullable Object invoke(MethodInvocation call) throws Throwable {
            return declared.covers(call.getMethod()) && !ReflectionUtils.isObjectMethod(call.getMethod())
                    ? NonJobCall.proceed(
                            call,
                            transactions.obtain().orElse(null),
                            declared.runsInBackground(call.getMethod()) ? null : background)
                    : call.proceed();
        }
    }
}
