package dev.fencing.testing;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.ExecutorServiceAdapter;
import org.springframework.core.task.support.TaskExecutorAdapter;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ConcurrentTaskExecutor;
import org.springframework.util.ReflectionUtils;

/** Wraps the data sources and executors of a Spring context. Each bean keeps its class, if that can be extended. */
record BeanWatcher(Watcher watcher, ConfigurableListableBeanFactory beans) implements BeanPostProcessor {

    /** Spring has no getter for the application's own decorator, which must stay. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        decoratorOf(bean).ifPresent(field -> {
            ReflectionUtils.makeAccessible(field);
            TaskDecorator own = (TaskDecorator) ReflectionUtils.getField(field, bean);
            TaskDecorator both = task -> handedOver(own == null ? task : own.decorate(task));
            ReflectionUtils.setField(field, bean, both);
        });
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof DataSource source) {
            watcher.add(source);
            return proxy(bean, name, call -> watcher.onDataSource(call::proceed));
        }
        return !runsTasksAtOnce(bean) || decoratorOf(bean).isPresent()
                ? bean
                : proxy(bean, name, call -> {
                    Actor actor = Actor.current().orElse(null);
                    Method method = call.getMethod();
                    if (actor == null || !method.getName().matches("execute|submit.*|invoke(All|Any)")) {
                        return call.proceed();
                    }
                    Object adapter = bean instanceof AsyncTaskExecutor
                            ? new TaskExecutorAdapter(actor)
                            : new ExecutorServiceAdapter(actor::execute);
                    Method same = ReflectionUtils.findMethod(
                            adapter.getClass(), method.getName(), method.getParameterTypes());
                    return same == null || same.getReturnType() != method.getReturnType()
                            ? call.proceed()
                            : JdbcProxy.invoke(adapter, same, call.getArguments());
                });
    }

    private static Runnable handedOver(Runnable task) {
        Actor.current().ifPresent(actor -> actor.execute(task));
        return Actor.current().isPresent() ? () -> {} : task;
    }

    /** The tasks of a scheduler, such as heartbeats, run at times that no replay can repeat. */
    private static boolean runsTasksAtOnce(Object bean) {
        return bean instanceof Executor && !(bean instanceof TaskScheduler);
    }

    private static Optional<Field> decoratorOf(Object bean) {
        // This executor has only a copy of the decorator that its adapter uses.
        return runsTasksAtOnce(bean) && !(bean instanceof ConcurrentTaskExecutor)
                ? Optional.ofNullable(ReflectionUtils.findField(bean.getClass(), "taskDecorator", TaskDecorator.class))
                : Optional.empty();
    }

    /**
     * Leaves a bean alone if no proxy can have its declared type. The test is then inconclusive if the worker uses it.
     */
    private Object proxy(Object bean, String name, MethodInterceptor interceptor) {
        Class<?> type = bean.getClass();
        boolean canExtend = Modifier.isPublic(type.getModifiers())
                && !Modifier.isFinal(type.getModifiers())
                && !type.getName().startsWith("java.");
        if (!canExtend
                && beans.containsBeanDefinition(name)
                && type.equals(
                        beans.getMergedBeanDefinition(name).getResolvableType().resolve())) {
            return bean;
        }
        ProxyFactory factory = new ProxyFactory(bean);
        factory.setProxyTargetClass(canExtend);
        factory.addAdvice(interceptor);
        return factory.getProxy();
    }
}
