package dev.fencing.runtime.spring;

import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** The beans that may be created after the start: lazy ones, prototypes, scoped ones and the products of factories. */
final class LaterBeans {

    private LaterBeans() {}

    /** Returns their declared types, as far as Spring knows them without creating anything. */
    static Stream<Class<?>> types(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanDefinitionNames()).flatMap(name -> typeOf(beans, name));
    }

    private static Stream<Class<?>> typeOf(ConfigurableListableBeanFactory beans, String name) {
        try {
            boolean exists = beans.containsSingleton(name) && !beans.isFactoryBean(name);
            return exists || beans.getBeanDefinition(name).isAbstract()
                    ? Stream.empty()
                    : Stream.ofNullable(beans.getType(name, false));
        } catch (BeansException unknown) {
            // The bean is checked if it is ever created.
            return Stream.empty();
        }
    }
}
