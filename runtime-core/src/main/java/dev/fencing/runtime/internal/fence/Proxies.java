package dev.fencing.runtime.internal.fence;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The reflection behind {@link JdbcProxy}. The three most frequent types skip the lookup of their proxy class. */
final class Proxies {
    private static final MethodHandle NEW_CONNECTION = constructor(Connection.class);
    private static final MethodHandle NEW_PREPARED_STATEMENT = constructor(PreparedStatement.class);
    private static final MethodHandle NEW_RESULT_SET = constructor(ResultSet.class);

    private Proxies() {}

    static <T> T create(Class<T> type, InvocationHandler handler) {
        try {
            if (type == PreparedStatement.class) {
                return type.cast((Object) NEW_PREPARED_STATEMENT.invokeExact(handler));
            }
            if (type == ResultSet.class) {
                return type.cast((Object) NEW_RESULT_SET.invokeExact(handler));
            }
            return type.cast(
                    type == Connection.class ? (Object) NEW_CONNECTION.invokeExact(handler) : anyProxy(type, handler));
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new LinkageError("The constructor of a proxy throws no checked exception.", e);
        }
    }

    static @Nullable Object call(Object target, Method method, Object[] arguments) throws SQLException {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            Throwable failure = e.getTargetException();
            if (failure instanceof SQLException checked) {
                throw checked;
            } else if (failure instanceof Error error) {
                throw error;
            }
            throw failure instanceof RuntimeException unchecked ? unchecked : new UndeclaredThrowableException(failure);
        } catch (IllegalAccessException e) {
            throw new LinkageError("The methods of JDBC's interfaces are public.", e);
        }
    }

    static @Nullable Object defaultValue(Class<?> type) {
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    private static Object anyProxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(Proxies.class.getClassLoader(), new Class<?>[] {type}, handler);
    }

    private static MethodHandle constructor(Class<?> type) {
        try {
            Class<?> proxyClass =
                    anyProxy(type, (proxy, method, arguments) -> null).getClass();
            return MethodHandles.lookup()
                    .findConstructor(proxyClass, MethodType.methodType(void.class, InvocationHandler.class))
                    .asType(MethodType.methodType(Object.class, InvocationHandler.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The proxy of a public interface has a public constructor.", e);
        }
    }
}
