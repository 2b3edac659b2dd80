package dev.fencing.testing;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a JDBC object. The libraries for this job do not let a hook throw the {@code SQLException} of an ended session.
 */
final class JdbcProxy {

    /** A call of the wrapped object. */
    interface Call {
        @Nullable
        Object proceed() throws Throwable;
    }

    interface Hook {
        @Nullable
        Object around(Method method, List<Object> arguments, Call call) throws Throwable;
    }

    private JdbcProxy() {}

    @SuppressWarnings("ReferenceEquality") // Spring finds the transaction of a data source by its identity.
    static <T> T of(Class<T> type, Object target, Hook hook) {
        return type.cast(Proxy.newProxyInstance(
                JdbcProxy.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return self == arguments[0];
                    } else if (method.getName().equals("unwrap") && ((Class<?>) arguments[0]).isInstance(self)) {
                        return self;
                    }
                    return hook.around(
                            method,
                            arguments == null ? List.of() : Stream.of(arguments).toList(),
                            () -> invoke(target, method, arguments));
                }));
    }

    static @Nullable Object invoke(Object target, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
