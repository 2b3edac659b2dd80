package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.FencedJobPostProcessor;
import dev.fencing.runtime.spring.NonJobWriterPostProcessor;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.log.LogAccessor;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Matches if {@code fencing.runtime.enabled} is true, or if it is not set and a bean or a Quartz job has a
 * {@code @FencedJob}.
 */
final class RuntimeCondition extends SpringBootCondition implements ConfigurationCondition {

    static final String PROPERTY = "fencing.runtime.enabled";
    static final String SPRING_JDBC = "org.springframework.jdbc.core.JdbcTemplate";

    /**
     * Evaluates the condition when beans are registered. In the earlier phase, when configuration classes are parsed,
     * the beans from {@code @Bean} and {@code @Import} are not yet known.
     */
    @Override
    public ConfigurationPhase getConfigurationPhase() {
        return ConfigurationPhase.REGISTER_BEAN;
    }

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        String enabled = context.getEnvironment().getProperty(PROPERTY);
        ConditionOutcome outcome = enabled == null
                ? anyBean(context, "@FencedJob", FencedJobPostProcessor::appliesTo)
                : new ConditionOutcome(!enabled.equalsIgnoreCase("false"), PROPERTY + " is " + enabled);
        if (outcome.isMatch() && isBootTooOld()) {
            throw new IllegalStateException(tooOld() + " It is in use because " + outcome.getMessage() + ".");
        }
        if (enabled == null && !outcome.isMatch() && !isBootTooOld() && QuartzJobScan.needsRuntime(context)) {
            return ConditionOutcome.match("a Quartz job has @FencedJob");
        }
        return outcome;
    }

    /** Looks for a type of Spring 6.1 that the integration needs, because a repackaged jar may state no version. */
    private static boolean isBootTooOld() {
        ClassLoader loader = RuntimeCondition.class.getClassLoader();
        return ClassUtils.isPresent(SPRING_JDBC, loader)
                && !ClassUtils.isPresent("org.springframework.transaction.TransactionExecutionListener", loader);
    }

    private static String tooOld() {
        return "Fencing's Spring integration needs Spring Boot 3.2 or later, but this is "
                + SpringBootVersion.getVersion()
                + ". Upgrade Boot, or use NamedLeases, FencingDataSource and NonJobWrite instead of the annotations.";
    }

    private static ConditionOutcome anyBean(
            ConditionContext context, String annotation, Predicate<Class<?>> hasAnnotation) {
        ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
        return Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> typeOf(beans, name).anyMatch(hasAnnotation))
                .findFirst()
                .map(name -> ConditionOutcome.match("the bean " + name + " has " + annotation))
                .orElseGet(() -> ConditionOutcome.noMatch("no bean has " + annotation));
    }

    private static Stream<Class<?>> typeOf(ConfigurableListableBeanFactory beans, String name) {
        try {
            return Stream.ofNullable(beans.getType(name, false));
        } catch (BeansException e) {
            // The bean's type may not be known yet. If it has a @FencedJob method, FencedJobPostProcessor stops startup
            // later, so the job cannot run unfenced.
            return Stream.empty();
        }
    }

    /** Matches if {@code fencing.runtime.enabled} is not set and a bean has {@code @NonJobWriter}. */
    static final class NonJobWriters extends SpringBootCondition implements ConfigurationCondition {

        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ConditionOutcome outcome = context.getEnvironment().containsProperty(PROPERTY)
                    ? ConditionOutcome.noMatch(PROPERTY + " is set")
                    : anyBean(context, "@NonJobWriter", NonJobWriterPostProcessor::appliesTo);
            if (outcome.isMatch() && isBootTooOld()) {
                // The application has not asked for the runtime, and may have the annotation only for the checks.
                new LogAccessor(NonJobWriterPostProcessor.class)
                        .warn("Guards will refuse @NonJobWriter beans. " + tooOld());
                return ConditionOutcome.noMatch("Boot is older than 3.2");
            }
            return outcome;
        }
    }
}
