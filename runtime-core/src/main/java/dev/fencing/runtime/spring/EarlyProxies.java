package dev.fencing.runtime.spring;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;

/**
 * Keeps the proxies of beans in circular references, which are injected before they are initialized.
 *
 * <p>Spring requires the post-processors of such a bean to return the bare object, and then replaces it with the early
 * proxy. But those of {@code @Scheduled} and of message listeners keep the object that they are given, and would call a
 * job unfenced. They are therefore given the proxy, and this post-processor runs last to return the bare object.
 */
final class EarlyProxies implements BeanPostProcessor {

    private final ConfigurableBeanFactory beans;

    /** The proxies of the beans that are not yet initialized, by bean name. */
    private final Map<String, Object> injected = new ConcurrentHashMap<>();

    /** The beans whose remaining post-processors get the proxy, by bean name. */
    private final Map<String, Substitution> substituted = new ConcurrentHashMap<>();

    EarlyProxies(ConfigurableBeanFactory beans) {
        this.beans = beans;
    }

    /** Records the proxy that other beans get as the early reference of a bean. */
    void remember(String name, Object proxy) {
        injected.put(name, proxy);
        // Adding it again moves it behind any post-processor that has been added since.
        beans.addBeanPostProcessor(this);
    }

    /** Returns the early proxy of a bean that has now been initialized, or the bean itself if it has none. */
    Object proxyOf(Object bean, String name) {
        Object proxy = injected.remove(name);
        // The proxy may remain from an earlier attempt to create the bean, which failed.
        if (proxy == null || !leadsTo(proxy, bean)) {
            return bean;
        }
        substituted.put(name, new Substitution(bean, proxy));
        return proxy;
    }

    @SuppressWarnings("ReferenceEquality") // Beans are compared by identity.
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Substitution substitution = substituted.remove(name);
        return substitution != null && substitution.proxy() == bean ? substitution.bean() : bean;
    }

    @SuppressWarnings("ReferenceEquality") // Beans are compared by identity.
    private static boolean leadsTo(Object proxy, Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(proxy);
        return target != null && (target == bean || leadsTo(target, bean));
    }

    private record Substitution(Object bean, Object proxy) {}
}
