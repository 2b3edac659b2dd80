package dev.fencing.runtime.internal.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the connection that the body of a {@code FencedTransaction} gets, so that the body cannot commit, roll back, or
 * use it after the transaction. Statements, result sets and metadata are wrapped too, because the real connection could
 * be reached through them, as by {@code Statement.getConnection()}.
 */
public final class RestrictedConnection {

    private final Connection underlying;
    private final Connection view;
    private volatile boolean hasEnded;

    public RestrictedConnection(Connection connection) {
        this.underlying = connection;
        this.view = (Connection) wrap(Connection.class, connection);
    }

    /** Whether this is the connection of a fenced transaction. */
    public static boolean isView(Connection connection) {
        return Proxy.isProxyClass(connection.getClass()) && Proxy.getInvocationHandler(connection) instanceof Handler;
    }

    public Connection view() {
        return view;
    }

    /** Whether statements on the given connection run in this transaction. */
    public boolean isReachedBy(Connection connection) throws SQLException {
        // The argument may be a framework's proxy. Its unwrap() returns the proxy itself, but its metadata returns the
        // real connection.
        return isThis(connection) || isThis(connection.getMetaData().getConnection());
    }

    private boolean isThis(Connection connection) {
        return view.equals(connection) || underlying.equals(connection);
    }

    public void end() {
        hasEnded = true;
    }

    public void requireOpen() {
        if (hasEnded) {
            throw new IllegalStateException(
                    "The fenced transaction has ended. Use its connection only inside its body.");
        }
    }

    private Object wrap(Class<?> type, Object target) {
        return Proxy.newProxyInstance(
                RestrictedConnection.class.getClassLoader(), new Class<?>[] {type}, new Handler(target));
    }

    private static boolean endsTransaction(Method method) {
        return switch (method.getName()) {
            case "commit", "setAutoCommit" -> true;
            case "setTransactionIsolation" -> true; // on H2, changing the level commits
            case "rollback" -> method.getParameterCount() == 0;
            default -> false;
        };
    }

    private final class Handler implements InvocationHandler {
        private final Object target;

        Handler(Object target) {
            this.target = target;
        }

        @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode", "toString" -> call(method, arguments);
                case "close" -> target instanceof Connection ? null : call(method, arguments);
                case "isClosed" -> hasEnded ? (Object) true : call(method, arguments);
                case "unwrap" -> ((Class<?>) arguments[0]).isInstance(proxy) ? proxy : restricted(method, arguments);
                default -> restricted(method, arguments);
            };
        }

        private @Nullable Object restricted(Method method, Object[] arguments) throws Throwable {
            requireOpen();
            if (endsTransaction(method)) {
                throw new IllegalStateException(method.getName() + " is not allowed in a fenced transaction."
                        + " Return from its body to commit, or throw to roll back.");
            }
            Class<?> type = method.getReturnType();
            if (type == Connection.class) {
                return view;
            }
            Object result = call(method, arguments);
            boolean leadsToConnection =
                    Statement.class.isAssignableFrom(type) || type == ResultSet.class || type == DatabaseMetaData.class;
            return result != null && leadsToConnection ? wrap(type, result) : result;
        }

        private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }
}
