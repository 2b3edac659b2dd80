package dev.fencing.runtime.spring;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.Advised;

/**
 * What Fencing knows about the library dynamic-datasource. Under {@code @DSTransactional}, its connections ignore
 * {@code commit()} and {@code close()}, and it commits the real ones later. Its pools are no beans, so they are wrapped
 * where it creates them. The wrapper then sees the real commit.
 */
final class DynamicDataSources {
    private static final String POOL_FACTORY = "com.baomidou.dynamic.datasource.creator.DefaultDataSourceCreator";
    private static final String TRANSACTION_ADVICE =
            "com.baomidou.dynamic.datasource.aop.DynamicLocalTransactionInterceptor";

    private DynamicDataSources() {}

    /** If the bean is the library's factory of pools, returns a proxy that wraps each pool. */
    static Object wrapPoolsOf(Object bean, UnaryOperator<Object> wrap) {
        if (Stream.<Class<?>>iterate(bean.getClass(), type -> type != null, Class::getSuperclass)
                .noneMatch(type -> type.getName().equals(POOL_FACTORY))) {
            return bean;
        }
        Advised factory = Proxies.subclass(bean);
        factory.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result instanceof DataSource pool ? wrap.apply(pool) : result;
        });
        return factory;
    }

    /** Whether the advice begins the library's transaction, which must come after the job's claim. */
    static boolean beginsTransaction(Advice advice) {
        return advice.getClass().getName().equals(TRANSACTION_ADVICE);
    }
}
