package dev.fencing.runtime.spring;

import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.log.LogAccessor;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Declares the transactions of {@code @NonJobWriter} beans to the guards: the one that is open when a method is called,
 * and those that begin during the call. Nothing is declared on a job's thread. Boot's auto-configuration registers it.
 */
public final class NonJobWriterPostProcessor implements BeanPostProcessor {

    private final SingletonSupplier<FencedTransactions> transactions;
    private final Map<Class<?>, NonJobMethods> methods = new ConcurrentHashMap<>();

    /** The supplier is called on first use, because post-processors are created before other beans. */
    public NonJobWriterPostProcessor(Supplier<FencedTransactions> transactions) {
        this.transactions = SingletonSupplier.of(transactions);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // A repository has its annotations on the proxy's interface, and other beans on the target.
        NonJobMethods onTarget = methods.computeIfAbsent(AopUtils.getTargetClass(bean), NonJobMethods::of);
        NonJobMethods declared =
                onTarget.isEmpty() ? methods.computeIfAbsent(bean.getClass(), NonJobMethods::of) : onTarget;
        if (declared.isEmpty()) {
            return bean;
        }
        MethodInterceptor advice =
                call -> declared.covers(call.getMethod()) && !ReflectionUtils.isObjectMethod(call.getMethod())
                        ? transactions.obtain().nonJobScope().run(call::proceed)
                        : call.proceed();
        if (bean instanceof Advised proxy && !proxy.isFrozen()) {
            proxy.addAdvice(afterThreadSwitch(proxy.getAdvisors()), advice);
            return bean;
        } else if (!canProxy(bean.getClass())) {
            new LogAccessor(getClass())
                    .warn("The @NonJobWriter bean " + name
                            + " cannot be proxied, so guards refuse its writes."
                            + " Remove final modifiers and private constructors, or call"
                            + " FencedTransactions.declareNonJobWrite() in each transaction.");
            return bean;
        }
        ProxyFactory factory = new ProxyFactory(bean);
        factory.setProxyTargetClass(true);
        factory.addAdvice(advice);
        return factory.getProxy(bean.getClass().getClassLoader());
    }

    private static int afterThreadSwitch(Advisor[] advisors) {
        int position = advisors.length;
        while (position > 0 && !(advisors[position - 1].getAdvice() instanceof AsyncExecutionInterceptor)) {
            position--;
        }
        return position;
    }

    /** A final method would run on the proxy, whose fields are null. */
    private static boolean canProxy(Class<?> type) {
        return Proxy.isProxyClass(type)
                || (!Modifier.isFinal(type.getModifiers())
                        && Stream.of(type.getDeclaredConstructors())
                                .anyMatch(each -> !Modifier.isPrivate(each.getModifiers()))
                        && Stream.of(ReflectionUtils.getUniqueDeclaredMethods(
                                        type, ReflectionUtils.USER_DECLARED_METHODS))
                                .noneMatch(method ->
                                        (method.getModifiers() & (Modifier.FINAL | Modifier.STATIC | Modifier.PRIVATE))
                                                == Modifier.FINAL));
    }
}
