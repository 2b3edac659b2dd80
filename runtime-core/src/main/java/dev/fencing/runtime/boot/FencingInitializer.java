package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.FencedJobPostProcessor;
import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.FixtureWritesPostProcessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Registers the {@link FencedJobPostProcessor} in every Boot application, even if the auto-configuration is off,
 * excluded, or left out by a test slice. Otherwise a {@code @FencedJob} method would run unfenced there. It also
 * registers the support for test fixtures.
 */
final class FencingInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    static boolean allowsFixtures(Environment environment) {
        return environment.getProperty("fencing.test.allow-fixtures", Boolean.class, false);
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (context.getBeanFactory() instanceof DefaultListableBeanFactory beans) {
            RootBeanDefinition jobMethods = new RootBeanDefinition(FencingInitializer.class);
            jobMethods.setFactoryMethodName("jobMethods");
            register(beans, FencedJobPostProcessor.class, jobMethods);
            // Read the property only after all initializers have run, because a test may set it in a later one.
            context.addBeanFactoryPostProcessor(unused -> {
                if (allowsFixtures(context.getEnvironment())) {
                    register(
                            beans,
                            FixtureWritesPostProcessor.class,
                            new RootBeanDefinition(FixtureWritesPostProcessor.class));
                }
            });
        }
    }

    /** Creates the post-processor. If it finds a job but no runtime, its exception says why the runtime is off. */
    static FencedJobPostProcessor jobMethods(ConfigurableApplicationContext context, ObjectProvider<FencedJobs> jobs) {
        return new FencedJobPostProcessor(context, new ObjectProvider<>() {
            @Override
            public FencedJobs getObject() {
                return jobs.getIfAvailable(() -> {
                    throw new MissingRuntimeException(FencedJobs.class, context.getEnvironment());
                });
            }
        });
    }

    private static void register(DefaultListableBeanFactory beans, Class<?> type, RootBeanDefinition definition) {
        if (!beans.containsBeanDefinition(type.getName())) {
            definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
            definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
            beans.registerBeanDefinition(type.getName(), definition);
        }
    }
}
