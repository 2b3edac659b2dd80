package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.FencedTransactions;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Prints the cause and the remedy when startup fails because there is no {@code FencedJobs} or
 * {@code FencedTransactions} bean. It must run before Boot's general analyzer for missing beans.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MissingRuntimeAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

    private final BeanFactory beans;
    private final Environment environment;

    MissingRuntimeAnalyzer(BeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause) {
        Class<?> type = cause.getBeanType();
        // If a bean of the type exists, the runtime is not the problem: the injection is ambiguous or has a qualifier.
        if (type == null
                || (type != FencedJobs.class && type != FencedTransactions.class)
                || !(beans instanceof ConfigurableListableBeanFactory defined)
                || BeanFactoryUtils.beanNamesForTypeIncludingAncestors(defined, type, true, false).length > 0) {
            return null;
        }
        // The failed context has by now forgotten the pools that were registered as objects.
        MissingRuntimeException missing = cause instanceof MissingRuntimeException known
                ? known
                : new MissingRuntimeException(type, defined, environment);
        return new FailureAnalysis(missing.description(), missing.remedy(), cause);
    }
}
