package dev.fencing.runtime.boot;

import dev.fencing.runtime.internal.startup.TestRunners;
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
 * registers the support for test fixtures, and the check of Quartz jobs.
 */
final class FencingInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (context.getBeanFactory() instanceof DefaultListableBeanFactory beans) {
            register(beans, FencedJobPostProcessor.class, madeBy("jobMethods"));
            // Read the properties only after all initializers have run, because a test may set them in a later one.
            context.addBeanFactoryPostProcessor(unused -> {
                if (TestSettings.allowFixtures(context.getEnvironment())) {
                    register(beans, FixtureWritesPostProcessor.class, madeBy("fixtureWrites"));
                }
                if (QuartzJobScan.hasQuartz(context.getClassLoader())
                        && !"false".equalsIgnoreCase(context.getEnvironment().getProperty(RuntimeCondition.PROPERTY))) {
                    register(beans, QuartzJobCheck.class, new RootBeanDefinition(QuartzJobCheck.class));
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
                    throw new MissingRuntimeException(
                            FencedJobs.class, context.getBeanFactory(), context.getEnvironment());
                });
            }
        });
    }

    /** Creates the post-processor, which throws in production. */
    static FixtureWritesPostProcessor fixtureWrites(Environment environment) {
        return TestSettings.isTest(environment)
                ? TestRunners.asTest(FixtureWritesPostProcessor::new)
                : new FixtureWritesPostProcessor();
    }

    private static RootBeanDefinition madeBy(String factoryMethod) {
        RootBeanDefinition definition = new RootBeanDefinition(FencingInitializer.class);
        definition.setFactoryMethodName(factoryMethod);
        return definition;
    }

    private static void register(DefaultListableBeanFactory beans, Class<?> type, RootBeanDefinition definition) {
        if (!beans.containsBeanDefinition(type.getName())) {
            definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
            definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
            beans.registerBeanDefinition(type.getName(), definition);
        }
    }
}
