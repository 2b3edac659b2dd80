package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.FencedTransactions;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;

/**
 * Spring's autowiring resolver, extended to throw {@link MissingRuntimeException} if a required {@code FencedJobs} or
 * {@code FencedTransactions} bean is missing. A Boot failure analyzer alone is not enough: a failed test shows only the
 * exception, and a test's own fields are injected after startup.
 */
final class MissingRuntimeResolver extends ContextAnnotationAutowireCandidateResolver {

    private final ConfigurableApplicationContext context;

    MissingRuntimeResolver(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public @Nullable Object getSuggestedValue(DependencyDescriptor descriptor) {
        Object value = super.getSuggestedValue(descriptor);
        Class<?> type = descriptor.getDependencyType();
        if (value == null
                && (type == FencedJobs.class || type == FencedTransactions.class)
                && isRequired(descriptor)
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context.getBeanFactory(), type).length == 0) {
            throw new MissingRuntimeException(type, context.getEnvironment());
        }
        return value;
    }

    /** Overridden because Spring's implementation needs a constructor without parameters. */
    @Override
    public MissingRuntimeResolver cloneIfNecessary() {
        return new MissingRuntimeResolver(context);
    }
}
