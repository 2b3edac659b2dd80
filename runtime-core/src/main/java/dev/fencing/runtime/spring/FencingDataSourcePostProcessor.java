package dev.fencing.runtime.spring;

import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.internal.fence.JdbcProxy;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.core.PriorityOrdered;

/**
 * Makes every {@code DataSource} bean act as a {@link FencingDataSource}, without changing its type, and makes the
 * entity managers of jobs bypass the second-level cache. Boot registers it if the application has a job or a non-job
 * writer; in other applications, {@code @Import} this class.
 *
 * <p>Injection by class, {@code unwrap}, Boot's pool metrics, lazy connections and routing by tenant work as before. So
 * does dynamic-datasource, with {@code @DSTransactional} in a job or on its method.
 *
 * <p>A pool whose class is final is left unwrapped if a bean asks for that class. Fencing then logs a warning, and only
 * {@code ONE} jobs work. Inside a job, a pool that returns its own class of connection, as Druid does, must be used as
 * a plain {@code DataSource}.
 */
public final class FencingDataSourcePostProcessor
        implements SmartInstantiationAwareBeanPostProcessor, BeanFactoryAware, PriorityOrdered {
    /**
     * A pool such as Druid declares its own class of connection, so it has two methods {@code getConnection()}. Only a
     * pointcut can tell them apart: an interceptor always gets the one with the more specific type.
     */
    private static final List<Advisor> ADVISORS = List.of(
            advisor(method -> method.getReturnType() == Connection.class, FencingDataSourcePostProcessor::wrap),
            advisor(
                    method -> method.getReturnType() != Connection.class
                            && Connection.class.isAssignableFrom(method.getReturnType()),
                    FencingDataSourcePostProcessor::refuseInJob),
            advisor(
                    method -> method.getName().equals("isWrapperFor")
                            || method.getName().equals("unwrap"),
                    FencingDataSourcePostProcessor::unwrap),
            advisor(
                    method -> List.of(method.getParameterTypes()).contains(Connection.class),
                    FencingDataSourcePostProcessor::passOwnConnection));

    private @Nullable ConfigurableListableBeanFactory beans;

    /** Creates the post-processor. */
    public FencingDataSourcePostProcessor() {}

    @Override
    public void setBeanFactory(BeanFactory factory) {
        beans = factory instanceof ConfigurableListableBeanFactory listable ? listable : null;
    }

    /** Runs first, so that it gets each pool before another post-processor uses or wraps it. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Class<?> determineBeanType(Class<?> type, String name) {
        return PoolProxies.subclassAheadOfTime(type);
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        PersistenceContexts.bypassCachesInJobs(bean);
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (beans != null && bean instanceof DataSource pool && !(bean instanceof ScopedObject)) {
            DruidPools.warnOf(beans, pool, name);
        }
        if (bean instanceof FencingDataSource
                || (beans != null && bean instanceof DataSource && PoolInjections.needsOwnClass(beans, bean, name))) {
            return bean;
        }
        return DynamicDataSources.wrapPoolsOf(wrapPool(bean), FencingDataSourcePostProcessor::wrapPool);
    }

    private static Object wrapPool(Object bean) {
        Object advised = bean;
        for (Advisor advisor : ADVISORS) {
            advised = PoolProxies.advise(advised, advisor);
        }
        return advised;
    }

    private static @Nullable Object wrap(MethodInvocation call) throws Throwable {
        return call.proceed() instanceof Connection connection
                ? JdbcProxy.of(connection, Optional.ofNullable((DataSource) call.getThis()))
                : null;
    }

    /** A pool knows only its own connections, as in HikariCP's {@code evictConnection}. */
    private static @Nullable Object passOwnConnection(MethodInvocation call) throws Throwable {
        Object[] arguments = call.getArguments();
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = JdbcProxy.target(arguments[i]);
        }
        return call.proceed();
    }

    private static @Nullable Object refuseInJob(MethodInvocation call) throws Throwable {
        if (CurrentJob.execution().isPresent()) {
            Method method = call.getMethod();
            throw new IllegalStateException(method.getDeclaringClass().getName() + "." + method.getName()
                    + " returns the pool's own connection class, whose commits cannot be fenced."
                    + " In a job, call getConnection() on a variable of the type javax.sql.DataSource.");
        }
        return call.proceed();
    }

    private static @Nullable Object unwrap(MethodInvocation call) throws Throwable {
        if (call.getArguments().length != 1 || call.getArguments()[0] != FencingDataSource.class) {
            return call.proceed();
        }
        return call.getMethod().getName().equals("isWrapperFor")
                ? (Object) true
                : FencingDataSource.of((DataSource) Objects.requireNonNull(call.getThis()));
    }

    private static Advisor advisor(Predicate<Method> methods, MethodInterceptor advice) {
        return new StaticMethodMatcherPointcutAdvisor(advice) {
            private static final long serialVersionUID = 1L;

            @Override
            public boolean matches(Method method, Class<?> type) {
                return methods.test(method);
            }
        };
    }
}
