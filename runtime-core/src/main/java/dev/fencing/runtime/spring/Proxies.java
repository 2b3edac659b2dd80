package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** What the post-processors that proxy beans have in common. */
final class Proxies {

    /**
     * The order of Fencing's post-processors. They run after Spring's auto-proxy creator, whose proxy they reuse. They
     * run before the post-processors of annotations such as {@code @KafkaListener}, which keep the object that they are
     * given and would bypass a later proxy.
     */
    static final int ORDER = Ordered.LOWEST_PRECEDENCE - 100;

    private static final String QUARTZ_JOB_BEAN = "org.springframework.scheduling.quartz.QuartzJobBean";

    private Proxies() {}

    /** Returns a subclass proxy of a bean, as yet without advice. */
    static Advised subclass(Object bean) {
        ProxyFactory factory = new ProxyFactory(bean);
        factory.setProxyTargetClass(true);
        return (Advised) factory.getProxy(bean.getClass().getClassLoader());
    }

    /**
     * Generates the class that {@link #subclass} will need for a bean of this type, because a native image cannot do so
     * at run time. Returns the type itself if it is a proxy already, whose advice is then extended, or if the class of
     * the proxy cannot be derived from it.
     */
    static Class<?> subclassAheadOfTime(Class<?> type, Predicate<Class<?>> canSubclass) {
        if (Advised.class.isAssignableFrom(type) || type.isInterface() || !canSubclass.test(type)) {
            return type;
        }
        return proxyClass(type);
    }

    static Class<?> proxyClass(Class<?> type) {
        ProxyFactory factory = new ProxyFactory();
        factory.setTargetClass(type);
        factory.setInterfaces(ClassUtils.getAllInterfacesForClass(type));
        factory.setProxyTargetClass(true);
        return factory.getProxyClass(type.getClassLoader());
    }

    /**
     * Whether a subclass proxy works for this class. Any final instance method rules it out, because that method would
     * run on the proxy object, whose fields are null.
     */
    static boolean canSubclass(Class<?> type) {
        return canSubclass(type, method -> false);
    }

    /**
     * The same for a job, which has no way to run without a proxy. A non-job writer in such a class stays without one,
     * because a proxy would break its private handlers.
     */
    static boolean canSubclassJob(Class<?> type) {
        // Spring's subclass of a @Configuration class has final methods, but the proxy extends the user's class.
        // QuartzJobBean.execute uses no field, and the proxy passes its calls of setters and executeInternal on.
        return canSubclass(
                ClassUtils.getUserClass(type),
                method -> method.getDeclaringClass().getName().equals(QUARTZ_JOB_BEAN));
    }

    private static boolean canSubclass(Class<?> type, Predicate<Method> worksOnProxy) {
        if (Proxy.isProxyClass(type)) {
            return true;
        }
        if (Modifier.isFinal(type.getModifiers())
                || type.isSealed()
                || Stream.of(type.getDeclaredConstructors())
                        .allMatch(each -> Modifier.isPrivate(each.getModifiers()))) {
            return false;
        }
        return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                .filter(method -> (method.getModifiers() & (Modifier.FINAL | Modifier.STATIC | Modifier.PRIVATE))
                        == Modifier.FINAL)
                .allMatch(worksOnProxy);
    }
}
