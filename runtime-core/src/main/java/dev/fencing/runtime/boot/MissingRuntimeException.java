package dev.fencing.runtime.boot;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Thrown when a bean such as {@code FencedJobs} is needed but {@link FencingAutoConfiguration} has not run. The message
 * says why, and what to change.
 */
final class MissingRuntimeException extends NoSuchBeanDefinitionException {

    private static final long serialVersionUID = 1L;

    private final String description;
    private final String remedy;

    MissingRuntimeException(Class<?> type, Environment environment) {
        super(type);
        String enabled = environment.getProperty(RuntimeCondition.PROPERTY);
        String cause;
        if ("false".equalsIgnoreCase(enabled)) {
            cause = "fencing.runtime.enabled is false.";
            remedy = "Remove that setting. Jobs cannot run without the runtime.";
        } else if (!ClassUtils.isPresent(
                RuntimeCondition.SPRING_JDBC, getClass().getClassLoader())) {
            cause = "spring-jdbc is missing.";
            remedy = "Add spring-boot-starter-jdbc or spring-boot-starter-data-jpa.";
        } else if (enabled == null) {
            cause = "fencing.runtime.enabled is not set, and the auto-configuration has seen no @FencedJob bean.";
            remedy =
                    "Set fencing.runtime.enabled=true. A configuration file in src/test/resources hides the main one of"
                            + " the same name, so it needs the property too. A test slice needs"
                            + " @ImportAutoConfiguration(FencingAutoConfiguration.class).";
        } else {
            cause = "FencingAutoConfiguration is excluded, or this is a test slice.";
            remedy = "Remove the exclusion, or add @ImportAutoConfiguration(FencingAutoConfiguration.class).";
        }
        description = "Jobs need a " + type.getSimpleName() + " bean, but there is none, because " + cause;
    }

    @Override
    public String getMessage() {
        return description + " " + remedy;
    }

    String description() {
        return description;
    }

    String remedy() {
        return remedy;
    }
}
