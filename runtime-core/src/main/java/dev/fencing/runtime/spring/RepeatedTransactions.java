package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import org.springframework.aop.Advisor;
import org.springframework.aop.MethodMatcher;
import org.springframework.aop.Pointcut;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcher;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;

/**
 * Keeps a second auto-proxy creator, as in set-ups for Shiro, from beginning a transaction around a job. Its proxy
 * repeats the transaction advice that the job's proxy applies inside the lease. This post-processor runs after it, and
 * takes the job's methods out of that copy.
 */
final class RepeatedTransactions implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Object layer = bean;
        while (layer instanceof Advised outer
                && AopProxyUtils.getSingletonTarget(outer) instanceof Advised inner
                && JobProxy.hasJobAdvice(inner)) {
            if (!outer.isFrozen()) {
                excludeJobs(outer, inner);
            }
            layer = inner;
        }
        return bean;
    }

    private static void excludeJobs(Advised outer, Advised inner) {
        Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(inner));
        MethodMatcher isNoJob = new StaticMethodMatcher() {
            @Override
            public boolean matches(Method method, Class<?> proxyClass) {
                return !JobMethods.of(type).contains(AopUtils.getMostSpecificMethod(method, type));
            }
        };
        for (Advisor advisor : outer.getAdvisors()) {
            // Advice that the inner proxy lacks must stay, or the job would lose its transaction.
            if (advisor instanceof PointcutAdvisor copy
                    && JobProxy.beginsTransaction(copy)
                    && inner.indexOf(copy) >= 0) {
                Pointcut otherMethods = new ComposablePointcut(copy.getPointcut()).intersection(isNoJob);
                outer.replaceAdvisor(copy, new DefaultPointcutAdvisor(otherMethods, copy.getAdvice()));
            }
        }
    }
}
