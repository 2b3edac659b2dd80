package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Refuses a {@code @Transactional} method that would join a fenced transaction with a weaker isolation level than it
 * declares. Spring would ignore the declared level. It also lets a {@code @FencedJob} method that declares
 * {@code REQUIRES_NEW} join its job's transaction. Other transactions are not affected. Boot's auto-configuration
 * registers it.
 */
public final class IsolationPostProcessor implements BeanPostProcessor {

    private static final Set<Integer> JOINING = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_SUPPORTS,
            TransactionDefinition.PROPAGATION_MANDATORY,
            TransactionDefinition.PROPAGATION_NESTED);

    /** Creates the post-processor. */
    public IsolationPostProcessor() {}

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        check(bean);
        // A Spring Data repository's transaction interceptor is not a bean, so look among the proxy's advisors too.
        if (bean instanceof Advised proxy) {
            for (Advisor advisor : proxy.getAdvisors()) {
                check(advisor.getAdvice());
            }
        }
        return bean;
    }

    private static void check(Object advice) {
        if (advice instanceof TransactionAspectSupport interceptor) {
            TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
            if (source != null && !(source instanceof Checked)) {
                interceptor.setTransactionAttributeSource(new Checked(source));
            }
        }
    }

    /**
     * Checks the isolation level whenever Spring's transaction interceptor looks up a method's {@code @Transactional}
     * attributes, which it does at the start of every call.
     */
    private record Checked(TransactionAttributeSource source) implements TransactionAttributeSource {

        @Override
        public boolean isCandidateClass(Class<?> type) {
            return source.isCandidateClass(type);
        }

        @Override
        public boolean hasTransactionAttribute(Method method, @Nullable Class<?> type) {
            return source.hasTransactionAttribute(method, type);
        }

        @Override
        public @Nullable TransactionAttribute getTransactionAttribute(Method method, @Nullable Class<?> type) {
            TransactionAttribute attribute = source.getTransactionAttribute(method, type);
            if (attribute != null
                    && attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                    && type != null
                    && FencedScope.current().isPresent()
                    && JobMethods.of(type).contains(AopUtils.getMostSpecificMethod(method, type))) {
                return joining(attribute);
            }
            if (attribute != null
                    && attribute.getIsolationLevel() != TransactionDefinition.ISOLATION_DEFAULT
                    && JOINING.contains(attribute.getPropagationBehavior())) {
                FencedScope.current().ifPresent(scope -> require(attribute.getIsolationLevel(), scope, method));
            }
            return attribute;
        }
    }

    /** The job's own transaction is the new one that its method asks for, so that the work commits with the lease. */
    private static TransactionAttribute joining(TransactionAttribute attribute) {
        return new DelegatingTransactionAttribute(attribute) {
            private static final long serialVersionUID = 1L;

            @Override
            public int getPropagationBehavior() {
                return PROPAGATION_REQUIRED;
            }
        };
    }

    private static void require(int level, FencedScope scope, Method method) {
        int actual;
        try {
            actual = scope.isolation();
        } catch (SQLException e) {
            throw SpringFailures.translate(e);
        }
        if (actual < level) {
            throw new IllegalStateException(method.getDeclaringClass().getName() + "." + method.getName() + " needs "
                    + name(level) + ", but the fenced transaction runs at " + name(actual)
                    + ". Start the job with withIsolation(Isolation." + name(level) + ").");
        }
    }

    private static String name(int level) {
        return Stream.of(Isolation.values())
                .filter(isolation -> isolation.value() == level)
                .map(Isolation::name)
                .findFirst()
                .orElse("level " + level);
    }
}
