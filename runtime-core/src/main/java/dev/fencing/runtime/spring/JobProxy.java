package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * The proxy of a bean with {@code @FencedJob} methods. The {@link JobInterceptor} runs directly before Spring's
 * transaction advice, and so after the advice for {@code @Async}, retries and scheduler locks.
 *
 * @param bean the proxy that callers use
 * @param advised the proxy to which the interceptor is added: the same, or an inner one if proxies are nested
 */
record JobProxy(Object bean, Advised advised) {

    /**
     * Returns the bean's existing proxy, or creates one.
     *
     * @throws IllegalArgumentException if the bean cannot be proxied; the message says what to change
     */
    static JobProxy of(Object bean) {
        if (bean instanceof Advised outer) {
            Advised layer = outer;
            while (transactionAdvice(layer).findAny().isEmpty()
                    && AopProxyUtils.getSingletonTarget(layer) instanceof Advised inner) {
                layer = inner;
            }
            if (layer.isFrozen()) {
                throw new IllegalArgumentException("The bean's proxy is frozen. Move the method to another bean.");
            }
            return new JobProxy(bean, layer);
        }
        requireSubclass(bean.getClass());
        Advised proxy = Proxies.subclass(bean);
        return new JobProxy(proxy, proxy);
    }

    /**
     * Returns what {@code @Transactional} declares for a method of a class that has no object yet.
     *
     * @throws IllegalArgumentException if such an object can get no proxy
     */
    static TransactionDefinition transactionAhead(Method method, Class<?> type) {
        TransactionDefinition declared =
                new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, type);
        if (declared != null) {
            // Spring then makes the proxy, and may need only the interfaces.
            return declared;
        }
        requireSubclass(type);
        return TransactionDefinition.withDefaults();
    }

    private static void requireSubclass(Class<?> type) {
        if (!Proxies.canSubclassJob(type)) {
            throw new IllegalArgumentException(
                    "A proxy cannot extend a record, or a class that is final or sealed, has a final"
                            + " method or has only private constructors. Change the class, or move the method to another bean.");
        }
    }

    static boolean hasJobAdvice(Object bean) {
        return interceptor(bean).isPresent();
    }

    static Optional<JobInterceptor> interceptor(@Nullable Object bean) {
        if (!(bean instanceof Advised proxy)) {
            return Optional.empty();
        }
        return Stream.of(proxy.getAdvisors())
                .map(Advisor::getAdvice)
                .filter(JobInterceptor.class::isInstance)
                .map(JobInterceptor.class::cast)
                .findFirst()
                .or(() -> interceptor(AopProxyUtils.getSingletonTarget(proxy)));
    }

    /** Returns what {@code @Transactional} declares for a method, or the defaults. */
    TransactionDefinition transaction(Method method, Class<?> type) {
        for (TransactionAspectSupport advice : transactionAdvice(advised).toList()) {
            TransactionAttributeSource source = advice.getTransactionAttributeSource();
            TransactionDefinition declared = source == null ? null : source.getTransactionAttribute(method, type);
            if (declared != null) {
                return declared;
            }
        }
        return TransactionDefinition.withDefaults();
    }

    void add(JobInterceptor interceptor) {
        List<Advisor> advisors = List.of(advised.getAdvisors());
        int position = IntStream.range(0, advisors.size())
                .filter(i -> beginsTransaction(advisors.get(i)))
                .findFirst()
                .orElse(advisors.size());
        for (Advisor inner : advisors.subList(position, advisors.size())) {
            if (mustBeOutside(inner)) {
                advised.removeAdvisor(inner);
                advised.addAdvisor(position++, inner);
            }
        }
        advised.addAdvice(position, interceptor);
        advised.addAdvice(0, CallEntry.INSTANCE);
    }

    /**
     * Moves the {@link CallEntry} before advice that a later post-processor has put first, as that of {@code @Async}.
     */
    static void restoreEntry(@Nullable Object bean) {
        if (bean instanceof Advised proxy) {
            if (proxy.indexOf(CallEntry.INSTANCE) > 0) {
                proxy.removeAdvice(CallEntry.INSTANCE);
                proxy.addAdvice(0, CallEntry.INSTANCE);
            }
            restoreEntry(AopProxyUtils.getSingletonTarget(proxy));
        }
    }

    static boolean beginsTransaction(Advisor advisor) {
        return advisor.getAdvice() instanceof TransactionAspectSupport
                || DynamicDataSources.beginsTransaction(advisor.getAdvice());
    }

    /**
     * Whether the advice must run before the job's transaction begins. {@code @Async} switches threads. ShedLock takes
     * its lock in a new transaction, and has the same default order as the transaction advice, so it may come after it.
     */
    private static boolean mustBeOutside(Advisor advisor) {
        return advisor.getAdvice() instanceof AsyncExecutionInterceptor
                || advisor.getAdvice().getClass().getName().startsWith("net.javacrumbs.shedlock.");
    }

    private static Stream<TransactionAspectSupport> transactionAdvice(Advised proxy) {
        return Stream.of(proxy.getAdvisors())
                .map(Advisor::getAdvice)
                .filter(TransactionAspectSupport.class::isInstance)
                .map(TransactionAspectSupport.class::cast);
    }
}
