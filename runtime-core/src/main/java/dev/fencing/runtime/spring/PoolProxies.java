package dev.fencing.runtime.spring;

import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ClassUtils;

/** Intercepts the calls of a {@code DataSource} bean, which keeps its type so that it can be injected as before. */
final class PoolProxies {
    private PoolProxies() {}

    /** Returns the bean with the advisor added once. Any other bean than a pool is returned unchanged. */
    static Object advise(Object bean, Advisor advisor) {
        // A scoped proxy delegates to a bean that is intercepted itself.
        return bean instanceof DataSource pool && !(bean instanceof ScopedObject) && !TestFrameworks.isMock(bean)
                ? advisePool(pool, advisor)
                : bean;
    }

    /** Generates the class of a pool's proxy, because a native image cannot do so at run time. */
    static Class<?> subclassAheadOfTime(Class<?> type) {
        boolean isSubclassed = DataSource.class.isAssignableFrom(type)
                && !DelegatingDataSource.class.isAssignableFrom(type)
                && !Advised.class.isAssignableFrom(type)
                && canSubclass(type);
        return isSubclassed ? Proxies.proxyClass(type) : type;
    }

    private static DataSource advisePool(DataSource pool, Advisor advisor) {
        // Intercept the pool inside a DelegatingDataSource. The wrapper itself may fetch its connection lazily, or
        // return one that is in a transaction.
        if (pool instanceof DelegatingDataSource wrapper && wrapper.getTargetDataSource() != null) {
            wrapper.setTargetDataSource(advisePool(wrapper.getTargetDataSource(), advisor));
            return wrapper;
        }
        if (pool instanceof Advised proxy && !proxy.isFrozen() && AopProxyUtils.getSingletonTarget(proxy) != null) {
            if (proxy.indexOf(advisor) < 0) {
                proxy.addAdvisor(advisor);
            }
            return pool;
        }
        ProxyFactory factory = new ProxyFactory(pool);
        factory.setProxyTargetClass(canSubclass(pool.getClass()));
        factory.addAdvisor(advisor);
        return (DataSource) factory.getProxy(classLoader(pool.getClass()));
    }

    /**
     * Whether a subclass can intercept the pool's connections. Other final methods are accepted, because pools use them
     * internally, and an application that injects the pool by its class would not start without a subclass.
     */
    static boolean canSubclass(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers())
                && !type.isSealed()
                && Stream.of(type.getDeclaredConstructors()).anyMatch(each -> !Modifier.isPrivate(each.getModifiers()))
                && Stream.of(type.getMethods())
                        .noneMatch(method ->
                                method.getName().equals("getConnection") && Modifier.isFinal(method.getModifiers()));
    }

    /** Returns a class loader that sees both the pool and Spring. A server's pool comes from a parent of ours. */
    private static ClassLoader classLoader(Class<?> type) {
        ClassLoader own = PoolProxies.class.getClassLoader();
        return ClassUtils.isVisible(type, own) ? own : type.getClassLoader();
    }
}
