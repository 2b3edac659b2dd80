package dev.fencing.runtime;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A data source that lets a test act before and after each JDBC call that reaches the server. */
final class Intercepted {

    private static final Set<String> CONNECTION_CALLS = Set.of("commit", "rollback", "setAutoCommit");

    private Intercepted() {}

    static DataSource of(DataSource target, Interceptor interceptor) {
        return proxy(DataSource.class, target, (method, arguments, call) -> {
            Object result = call.proceed();
            return result instanceof Connection connection ? connection(connection, interceptor) : result;
        });
    }

    private static Connection connection(Connection target, Interceptor interceptor) {
        return proxy(Connection.class, target, (method, arguments, call) -> {
            if (CONNECTION_CALLS.contains(method.getName())) {
                return interceptor.around(target, method.getName(), call);
            }
            Object result = call.proceed();
            if (!(result instanceof Statement)) {
                return result;
            }
            return proxy(
                    method.getReturnType(),
                    result,
                    (used, values, execution) -> used.getName().startsWith("execute")
                            ? interceptor.around(target, sql(values != null ? values : arguments), execution)
                            : execution.proceed());
        });
    }

    private static String sql(Object @Nullable [] arguments) {
        return arguments == null ? "batch" : String.valueOf(arguments[0]);
    }

    private static <T> T proxy(Class<T> type, Object target, Handler handler) {
        return type.cast(Proxy.newProxyInstance(
                Intercepted.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getName().equals("equals")
                        ? proxy == arguments[0]
                        : handler.handle(method, arguments, () -> {
                            try {
                                return method.invoke(target, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause() instanceof Exception cause ? cause : e;
                            }
                        })));
    }

    interface Interceptor {
        /** Runs around one JDBC call. {@code sql} is the statement's text, or a method name such as "commit". */
        @Nullable
        Object around(Connection connection, String sql, Call call) throws Exception;
    }

    interface Call {
        @Nullable
        Object proceed() throws Exception;
    }

    private interface Handler {
        @Nullable
        Object handle(Method method, Object[] arguments, Call call) throws Exception;
    }
}
