package dev.fencing.testing;

import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.core.env.Environment;

/** Sets up a context for {@link EnableTakeover}. */
final class TakeoverBeans implements BeanFactoryPostProcessor {

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        // The package in the name of this bean differs between Spring 6 and 7.
        Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> name.endsWith(".internalScheduledAnnotationProcessor"))
                .forEach(((BeanDefinitionRegistry) beans)::removeBeanDefinition);
        Takeover takeover = new Takeover();
        beans.registerSingleton(Takeover.class.getName(), takeover);
        takeover.watcher().pausesOthers = () -> OtherContexts.pause(beans.getBean("environment", Environment.class));
        // This runs before the application's own processors, and so wraps the pool itself.
        beans.addBeanPostProcessor(new BeanWatcher(takeover.watcher(), beans));
    }
}
