package dev.fencing.runtime.boot;

import dev.fencing.runtime.internal.startup.TestRunners;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Thrown when a bean such as {@code FencedJobs} is needed but {@link FencingAutoConfiguration} has not run. The message
 * says why, and what to change.
 */
final class MissingRuntimeException extends NoSuchBeanDefinitionException {

    private static final long serialVersionUID = 1L;

    private static final String LOAD = "Remove any exclusion of FencingAutoConfiguration. A test slice, or a context of"
            + " chosen classes, needs @ImportAutoConfiguration(FencingAutoConfiguration.class).";

    private final String description;
    private final String remedy;

    MissingRuntimeException(Class<?> type, ConfigurableListableBeanFactory beans, Environment environment) {
        super(type);
        String enabled = environment.getProperty(RuntimeCondition.PROPERTY);
        String cause;
        List<String> steps = new ArrayList<>();
        if ("false".equalsIgnoreCase(enabled)) {
            cause = "fencing.runtime.enabled is false.";
            steps.add("Remove that setting. Jobs cannot run without the runtime.");
        } else if (!ClassUtils.isPresent(
                RuntimeCondition.SPRING_JDBC, getClass().getClassLoader())) {
            cause = "spring-jdbc is missing.";
            steps.add("Add spring-boot-starter-jdbc or spring-boot-starter-data-jpa.");
        } else if (enabled == null) {
            cause = "the auto-configuration is not loaded, or has seen no @FencedJob bean.";
            steps.add("Set fencing.runtime.enabled=true. A configuration file in src/test/resources hides the main one"
                    + " of the same name, so it needs the property too.");
            steps.add(LOAD);
        } else {
            cause = "the auto-configuration is not loaded.";
            steps.add(LOAD);
        }
        steps.addAll(databaseSteps(type, beans));
        description = "Jobs need a " + type.getSimpleName() + " bean, but there is none, because " + cause;
        remedy = String.join(" ", steps);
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

    /** Names what the runtime would miss next, so that the advice need be followed only once. */
    private static List<String> databaseSteps(Class<?> type, ConfigurableListableBeanFactory beans) {
        if (!has(beans, "javax.sql.DataSource")) {
            if (TestRunners.isCalledByTest()) {
                return List.of("This test has no DataSource, so each call of that bean would throw."
                        + " To call it without a database, mock " + type.getSimpleName() + " instead.");
            }
            return List.of(
                    "Jobs also need a database, but there is no DataSource. Set spring.datasource.url, and list"
                            + " DataSourceAutoConfiguration and DataSourceTransactionManagerAutoConfiguration in @ImportAutoConfiguration.");
        }
        List<String> steps = new ArrayList<>();
        if (!has(beans, "org.springframework.transaction.PlatformTransactionManager")) {
            steps.add("Jobs also need a transaction manager. List"
                    + " DataSourceTransactionManagerAutoConfiguration in @ImportAutoConfiguration.");
        }
        if (TestRunners.isCalledByTest()) {
            steps.add("If the test skips the migrations, set fencing.test.allow-fixtures=true to get a lease table.");
            steps.add("If its DataSource is a mock, only remove that. Each @FencedJob is then a plain call.");
        }
        return steps;
    }

    /** Takes a name, because spring-tx may be missing. */
    private static boolean has(ConfigurableListableBeanFactory beans, String type) {
        ClassLoader loader = beans.getBeanClassLoader();
        return ClassUtils.isPresent(type, loader)
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                                        beans, ClassUtils.resolveClassName(type, loader), true, false)
                                .length
                        > 0;
    }
}
