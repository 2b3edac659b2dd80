package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.OwnConnection;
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
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Wrapper;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC objects that a {@code FencingDataSource} hands out. They route the calls that can write or end a transaction
 * to the {@link ConnectionFence}, and pass all others on.
 */
public final class JdbcProxy {
    /** The calls with which frameworks clean up a connection. They must not hide the outcome of its transaction. */
    private static final Set<String> CLEANUP = Set.of(
            "rollback",
            "close",
            "getAutoCommit",
            "setAutoCommit",
            "isReadOnly",
            "setReadOnly",
            "setTransactionIsolation",
            "getWarnings",
            "clearWarnings");

    private static final MethodHandle NEW_CONNECTION = constructor(Connection.class);
    private static final MethodHandle NEW_PREPARED_STATEMENT = constructor(PreparedStatement.class);

    private final ConnectionFence fence;
    private final Connection view;

    private JdbcProxy(Connection connection) {
        this.fence = new ConnectionFence(connection);
        this.view = (Connection) proxy(Connection.class, new ConnectionHandler(connection));
    }

    public static Connection of(Connection connection) {
        return new JdbcProxy(connection).view;
    }

    private static Object proxy(Class<?> type, InvocationHandler handler) {
        try {
            if (type == PreparedStatement.class) {
                return (Object) NEW_PREPARED_STATEMENT.invokeExact(handler);
            }
            return type == Connection.class ? (Object) NEW_CONNECTION.invokeExact(handler) : anyProxy(type, handler);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new LinkageError("The constructor of a proxy throws no checked exception.", e);
        }
    }

    private static Object anyProxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(JdbcProxy.class.getClassLoader(), new Class<?>[] {type}, handler);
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

    /** Whether the arguments of a new statement ask for result sets that can write. */
    private static boolean isUpdatable(Object @Nullable [] arguments) {
        return arguments != null && Arrays.asList(arguments).contains(ResultSet.CONCUR_UPDATABLE);
    }

    /** What all the objects have in common: their identity, unwrapping, and the way back to the connection. */
    private class Handler<T extends Wrapper> implements InvocationHandler {
        final T target;

        Handler(T target) {
            this.target = target;
        }

        @Override
        public final @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws SQLException {
            Object result = handle(proxy, method, arguments);
            // A call has no result if the fence has answered it in place of a connection that is gone.
            Class<?> type = method.getReturnType();
            return result == null && type.isPrimitive() && type != void.class
                    ? Array.get(Array.newInstance(type, 1), 0)
                    : result;
        }

        @Nullable
        Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                case "getConnection" -> view;
                case "isWrapperFor" ->
                    isOwn(proxy, (Class<?>) arguments[0]) || target.isWrapperFor((Class<?>) arguments[0]);
                case "unwrap" -> unwrap(proxy, (Class<?>) arguments[0]);
                default -> call(method, arguments);
            };
        }

        private boolean isOwn(Object proxy, Class<?> type) {
            return isFence(type) || type.isInstance(proxy) || type.isInstance(target);
        }

        private Object unwrap(Object proxy, Class<?> type) throws SQLException {
            if (isFence(type)) {
                return fence.innermost();
            }
            if (type.isInstance(proxy)) {
                return proxy;
            }
            fence.expectUnseenWrites();
            return type.isInstance(target) ? target : target.unwrap(type);
        }

        final @Nullable Object call(Method method, Object[] arguments) throws SQLException {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                Throwable failure = e.getTargetException();
                if (failure instanceof SQLException checked) {
                    throw checked;
                } else if (failure instanceof Error error) {
                    throw error;
                }
                throw failure instanceof RuntimeException unchecked
                        ? unchecked
                        : new UndeclaredThrowableException(failure);
            } catch (IllegalAccessException e) {
                throw new LinkageError("The methods of JDBC's interfaces are public.", e);
            }
        }
    }

    private final class ConnectionHandler extends Handler<Connection> {
        ConnectionHandler(Connection target) {
            super(target);
        }

        @Override
        @Nullable
        Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
            if (fence.isAbandoned() && CLEANUP.contains(method.getName())) {
                return null;
            }
            JdbcCall call = () -> call(method, arguments);
            switch (method.getName()) {
                case "createStatement", "prepareStatement", "prepareCall" -> {
                    String sql = arguments != null && arguments[0] instanceof String text ? text : null;
                    return call.proceed() instanceof Statement statement
                            ? proxy(
                                    method.getReturnType(),
                                    new StatementHandler(statement, sql, isUpdatable(arguments)))
                            : null;
                }
                case "getMetaData" -> {
                    return proxy(DatabaseMetaData.class, new Handler<>(target.getMetaData()));
                }
                case "commit" -> fence.commit(call);
                case "rollback" -> {
                    return arguments == null ? fence.rollback(call) : call.proceed();
                }
                case "setSavepoint" -> {
                    // Rolling back to a savepoint would undo a mark that was set after it.
                    fence.expectUnseenWrites();
                    return call.proceed();
                }
                case "setAutoCommit" -> fence.setAutoCommit((Boolean) arguments[0]);
                case "setTransactionIsolation" -> fence.setIsolation((Integer) arguments[0]);
                case "setReadOnly" -> fence.setReadOnly((Boolean) arguments[0]);
                case "close" -> fence.close();
                default -> {
                    return super.handle(proxy, method, arguments);
                }
            }
            return null;
        }
    }

    private final class StatementHandler extends Handler<Statement> {
        private final @Nullable String preparedSql;
        private final boolean isUpdatable;
        private @Nullable StatementKind preparedKind;
        private StatementKind batchKind = StatementKind.WRITE;

        StatementHandler(Statement target, @Nullable String preparedSql, boolean isUpdatable) {
            super(target);
            this.isUpdatable = isUpdatable;
            this.preparedSql = preparedSql;
        }

        @Override
        @Nullable
        Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
            String name = method.getName();
            if (name.equals("addBatch") && arguments != null && !isPlainWrite((String) arguments[0])) {
                batchKind = StatementKind.SCRIPT;
            }
            Object result = name.startsWith("execute")
                    ? fence.execute(() -> kind(arguments), target, () -> call(method, arguments))
                    : super.handle(proxy, method, arguments);
            // Other result sets are not wrapped, since reading them is where a proxy would cost time.
            return method.getReturnType() == ResultSet.class
                            && result instanceof ResultSet rows
                            && (fence.isProtecting() || isUpdatable)
                    ? proxy(ResultSet.class, new RowsHandler(rows, proxy))
                    : result;
        }

        private boolean isPlainWrite(String sql) {
            return ThreadScope.isOpen() && StatementKind.of(sql) == StatementKind.WRITE;
        }

        private StatementKind kind(Object @Nullable [] arguments) {
            if (arguments != null) {
                return StatementKind.of((String) arguments[0]);
            }
            if (preparedSql == null || batchKind == StatementKind.SCRIPT) {
                return batchKind;
            }
            if (preparedKind == null) {
                preparedKind = StatementKind.of(preparedSql);
            }
            return preparedKind;
        }
    }

    private final class RowsHandler extends Handler<ResultSet> {
        private final Object statement;

        RowsHandler(ResultSet target, Object statement) {
            super(target);
            this.statement = statement;
        }

        @Override
        @Nullable
        Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
            return switch (method.getName()) {
                case "getStatement" -> statement;
                case "insertRow", "updateRow", "deleteRow" ->
                    fence.execute(() -> StatementKind.WRITE, null, () -> call(method, arguments));
                default -> super.handle(proxy, method, arguments);
            };
        }
    }

    private static boolean isFence(Class<?> type) {
        return type == ConnectionFence.class || type == OwnConnection.Bypassable.class;
    }
}
