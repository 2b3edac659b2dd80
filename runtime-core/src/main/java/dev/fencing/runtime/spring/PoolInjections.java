package dev.fencing.runtime.spring;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.core.log.LogAccessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the pools that cannot be wrapped, because no proxy has their class and a bean asks for that class. */
final class PoolInjections {
    private static final LogAccessor LOGGER = new LogAccessor(FencingDataSourcePostProcessor.class);

    private PoolInjections() {}

    /** Returns true, and logs what follows from it, if the pool must stay as it is for the application to start. */
    static boolean needsOwnClass(ConfigurableListableBeanFactory beans, Object pool, String poolName) {
        if (pool instanceof Advised || PoolProxies.canSubclass(pool.getClass())) {
            return false;
        }
        Optional<String> user = askingForClass(beans, pool, poolName);
        user.ifPresent(name -> LOGGER.warn("The pool " + poolName + " is not wrapped, because the bean " + name
                + " asks for its class "
                + pool.getClass().getName() + ", which a proxy cannot extend. Only a job's own transaction is"
                + " fenced on it, and a job with transactions = EACH is refused. Inject javax.sql.DataSource,"
                + " and call unwrap where you need the class."));
        return user.isPresent();
    }

    /** Returns the name of a bean that injects the pool by its class. */
    static Optional<String> askingForClass(ConfigurableListableBeanFactory beans, Object pool, String poolName) {
        for (String name : beans.getBeanDefinitionNames()) {
            if (!name.equals(poolName)
                    && injectedTypes(beans, name).stream().anyMatch(type -> isOwnClass(type, pool))) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /** Returns the types of the bean's annotated fields, and of the parameters through which it may be injected. */
    private static List<Type> injectedTypes(ConfigurableListableBeanFactory beans, String name) {
        List<Executable> members = new ArrayList<>();
        List<Type> types = new ArrayList<>();
        Class<?> predicted = beans.getType(name, false);
        if (beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                && definition.getResolvedFactoryMethod() != null) {
            members.add(definition.getResolvedFactoryMethod());
        } else if (predicted != null) {
            members.addAll(
                    List.<Constructor<?>>of(ClassUtils.getUserClass(predicted).getDeclaredConstructors()));
        }
        if (predicted != null) {
            try {
                ReflectionUtils.doWithFields(
                        predicted,
                        field -> types.add(field.getGenericType()),
                        field -> field.getAnnotations().length > 0);
                ReflectionUtils.doWithMethods(predicted, members::add, method -> method.getAnnotations().length > 0);
            } catch (IllegalStateException missingClass) {
                LOGGER.debug(missingClass, "Spring cannot inject the members of " + name + " either.");
            }
        }
        members.forEach(member -> types.addAll(List.of(member.getGenericParameterTypes())));
        return types;
    }

    /** Also accepts a type such as {@code ObjectProvider<Pool>}. */
    private static boolean isOwnClass(Type injected, Object pool) {
        ResolvableType type = ResolvableType.forType(injected);
        return Stream.concat(Stream.of(type), Stream.of(type.getGenerics()))
                .map(ResolvableType::toClass)
                .anyMatch(each ->
                        !each.isInterface() && DataSource.class.isAssignableFrom(each) && each.isInstance(pool));
    }
}
