package dev.fencing.testing;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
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
            if (!(own instanceof Following)) {
                ReflectionUtils.setField(field, bean, new Following(own == null ? task -> task : own));
            }
        });
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof DataSource source) {
            watcher.add(source);
            return proxy(bean, name, call -> watcher.onDataSource(call::proceed));
        }
        if (!(bean instanceof Executor)) {
            ReflectionUtils.doWithFields(
                    bean.getClass(), field -> followField(bean, field), BeanWatcher::mayHoldExecutor);
        }
        return !runsTasksAtOnce(bean) || decoratorOf(bean).isPresent()
                ? bean
                : proxy(bean, name, call -> onExecutor(bean, call));
    }

    private static boolean mayHoldExecutor(Field field) {
        return Executor.class.isAssignableFrom(field.getType())
                && !Step.isLibrary(field.getDeclaringClass().getName())
                && field.trySetAccessible();
    }

    /** Follows only the pools of Spring and the JDK. Another executor may run a task in its caller's transaction. */
    private void followField(Object bean, Field field) throws IllegalAccessException {
        Object executor = field.get(bean);
        if (executor == null || executor instanceof SpringProxy) {
            return;
        }
        postProcessBeforeInitialization(executor, field.getName());
        boolean isConstant = Modifier.isFinal(field.getModifiers())
                && (Modifier.isStatic(field.getModifiers())
                        || bean.getClass().isRecord()
                        || bean.getClass().isHidden());
        if (!isConstant
                && executor instanceof ExecutorService
                && executor.getClass().getName().startsWith("java.")) {
            ProxyFactory factory = new ProxyFactory(executor);
            if (executor.getClass() == ThreadPoolExecutor.class) {
                // The field may have this type, or the application may cast it.
                factory.setProxyTargetClass(true);
                factory.setTargetSource(new SingletonTargetSource(executor) {
                    @Override
                    public Class<?> getTargetClass() {
                        return Pool.class;
                    }
                });
            }
            factory.addAdvice((MethodInterceptor) call -> onExecutor(executor, call));
            Object followed = factory.getProxy();
            field.set(bean, field.getType().isInstance(followed) ? followed : executor);
        }
    }

    private static @Nullable Object onExecutor(Object executor, MethodInvocation call) throws Throwable {
        Actor actor = Actor.current().orElse(null);
        Method method = call.getMethod();
        if (actor == null || !method.getName().matches("execute|submit.*|invoke(All|Any)")) {
            return call.proceed();
        }
        Object adapter = executor instanceof AsyncTaskExecutor
                ? new TaskExecutorAdapter(actor)
                : new ExecutorServiceAdapter(actor::execute);
        Method same = ReflectionUtils.findMethod(adapter.getClass(), method.getName(), method.getParameterTypes());
        return same == null || same.getReturnType() != method.getReturnType()
                ? call.proceed()
                : JdbcProxy.invoke(adapter, same, call.getArguments());
    }

    /** Spring cannot define a proxy class in a package of the JDK, but it can extend this one. */
    static class Pool extends ThreadPoolExecutor {
        Pool() {
            super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
        }
    }

    private record Following(TaskDecorator own) implements TaskDecorator {
        @Override
        public Runnable decorate(Runnable task) {
            Runnable decorated = own.decorate(task);
            Actor.current().ifPresent(actor -> actor.execute(decorated));
            return Actor.current().isPresent() ? () -> {} : decorated;
        }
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
        // Fencing's runtime would otherwise add its wrapper below this one, where its statements could not be seen.
        factory.setFrozen(bean instanceof DataSource);
        return factory.getProxy();
    }
}
