package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.OwnConnection;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Array;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Wrapper;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC objects that a {@code FencingDataSource} hands out. They route the calls that can write or end a transaction
 * to the {@link ConnectionFence}, and pass all others on. Whatever they return leads back to the wrapper, or else the
 * fence is told about it.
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

    private final ConnectionFence fence;
    private final Connection view;

    /** The fence may live on in another view; see {@link JobSessions#keep}. */
    private boolean isClosed;

    private JdbcProxy(ConnectionFence fence) {
        this.fence = fence;
        this.view = Proxies.create(Connection.class, new ConnectionHandler(fence.connection()));
    }

    /** Wraps a connection. The source is the pool that has lent it, if that is known. */
    public static Connection of(Connection connection, Optional<DataSource> source) {
        return new JdbcProxy(ConnectionFence.borrow(connection, source)).view;
    }

    /** Returns the object behind one of these proxies, and any other object as it is. */
    public static @Nullable Object target(@Nullable Object object) {
        return object != null
                        && Proxy.isProxyClass(object.getClass())
                        && Proxy.getInvocationHandler(object) instanceof Handler<?> handler
                ? handler.target
                : object;
    }

    /** What all the objects have in common: their identity, unwrapping, and the way back to the connection. */
    private class Handler<T> implements InvocationHandler {
        final T target;

        Handler(T target) {
            this.target = target;
        }

        @Override
        public final @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws SQLException {
            Object result = handle(proxy, method, arguments);
            // A call has no result if the fence has answered it in place of a connection that is gone.
            return result == null ? Proxies.defaultValue(method.getReturnType()) : result;
        }

        @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
        @Nullable
        Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                case "getConnection" -> {
                    Proxies.call(target, method, arguments); // throws if the object is closed
                    yield view;
                }
                case "isWrapperFor" -> isFence((Class<?>) arguments[0]) || isWrapperFor((Class<?>) arguments[0]);
                case "unwrap" -> unwrap(proxy, (Class<?>) arguments[0]);
                case "setArray", "setObject", "updateArray", "updateObject" -> {
                    arguments[1] = arguments[1] instanceof Array ? target(arguments[1]) : arguments[1];
                    yield Proxies.call(target, method, arguments);
                }
                default -> wrap(proxy, method.getReturnType(), Proxies.call(target, method, arguments));
            };
        }

        /** Whether the driver refuses other statements until this object has been read to its end. */
        boolean isStreaming() throws SQLException {
            return false;
        }

        final @Nullable Object wrap(Object proxy, Class<?> type, @Nullable Object result) throws SQLException {
            if (result == null || (type != Object.class && !type.isInterface())) {
                return result;
            }
            if (result instanceof ResultSet rows && type.isAssignableFrom(ResultSet.class)) {
                return rows(proxy, rows);
            }
            if (result instanceof DatabaseMetaData metadata) {
                return Proxies.create(DatabaseMetaData.class, new Handler<>(metadata));
            }
            if (result instanceof Array array && fence.isInJob()) {
                if (type == Array.class) {
                    return Proxies.create(Array.class, new Handler<>(array));
                }
                // Code that asks for an Object may cast it to the driver's class.
                fence.expectUnseenWrites(false);
            }
            return result;
        }

        Object rows(Object proxy, ResultSet rows) {
            return Proxies.create(ResultSet.class, new RowsHandler(rows, null));
        }

        private boolean isWrapperFor(Class<?> type) throws SQLException {
            return ((Wrapper) target).isWrapperFor(type) || type.isInstance(target);
        }

        private Object unwrap(Object proxy, Class<?> type) throws SQLException {
            if (isFence(type)) {
                return fence.innermost();
            }
            Object found = isOnlyTarget(type) ? target : ((Wrapper) target).unwrap(type);
            boolean isProtected = !isStreaming() && fence.expectUnseenWrites(target instanceof Connection);
            return isProtected || !type.isInstance(proxy) ? found : proxy;
        }

        /** Whether the target has the type, but does not unwrap to it. */
        private boolean isOnlyTarget(Class<?> type) {
            try {
                return type.isInstance(target) && !((Wrapper) target).isWrapperFor(type);
            } catch (SQLException closed) {
                // MySQL's driver refuses this question on a closed object, but still unwraps it.
                return false;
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
            String name = method.getName();
            if ((fence.isAbandoned() && CLEANUP.contains(name)) || (isClosed && name.equals("close"))) {
                return null;
            }
            JdbcCall call = () -> Proxies.call(target, method, arguments);
            switch (name) {
                case "createStatement", "prepareStatement", "prepareCall" -> {
                    String sql = arguments != null && arguments[0] instanceof String text ? text : null;
                    return call.proceed() instanceof Statement statement
                            ? Proxies.create(method.getReturnType(), new StatementHandler(statement, sql))
                            : null;
                }
                case "commit" -> fence.commit(call);
                case "rollback" -> {
                    return arguments == null ? fence.rollback(call) : fence.rollbackToSavepoint(call);
                }
                case "setAutoCommit" -> fence.setAutoCommit((Boolean) arguments[0]);
                case "setTransactionIsolation" -> fence.setIsolation((Integer) arguments[0], call);
                case "endRequest" -> {
                    fence.endRequest();
                    call.proceed();
                }
                case "isClosed" -> {
                    return isClosed || target.isClosed();
                }
                case "close" -> {
                    isClosed = true;
                    fence.close();
                }
                default -> {
                    return super.handle(proxy, method, arguments);
                }
            }
            return null;
        }
    }

    private final class StatementHandler extends Handler<Statement> {
        private final SentStatement statement;

        /** The last result set and its proxy, since a caller may ask for it twice. */
        private @Nullable ResultSet rows;

        private @Nullable Object rowsView;

        StatementHandler(Statement target, @Nullable String preparedSql) {
            super(target);
            this.statement = new SentStatement(target, preparedSql);
        }

        @Override
        @Nullable
        Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
            return switch (method.getName()) {
                case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" -> {
                    StatementCall call = statement.call(
                            arguments == null ? null : (String) arguments[0],
                            () -> Proxies.call(statement.receiver(), method, arguments));
                    yield wrap(proxy, method.getReturnType(), fence.execute(call));
                }
                case "executeBatch", "executeLargeBatch" ->
                    fence.execute(statement.batch(() -> Proxies.call(target, method, arguments)));
                case "getWarnings" -> statement.warnings();
                default -> {
                    Object result = super.handle(proxy, method, arguments);
                    statement.after(method.getName(), arguments);
                    yield result;
                }
            };
        }

        @Override
        boolean isStreaming() throws SQLException {
            return rows != null && !target.isClosed() && !rows.isClosed() && target.getFetchSize() < 0;
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        Object rows(Object proxy, ResultSet result) {
            if (rowsView == null || rows != result) {
                rows = result;
                rowsView = Proxies.create(ResultSet.class, new RowsHandler(result, proxy));
            }
            return rowsView;
        }
    }

    private final class RowsHandler extends Handler<ResultSet> {
        private @Nullable Object statement;

        /** @param statement null if the driver has made the query, as for metadata or a cursor */
        RowsHandler(ResultSet target, @Nullable Object statement) {
            super(target);
            this.statement = statement;
        }

        @Override
        @Nullable
        Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
            return switch (method.getName()) {
                case "next" -> target.next();
                case "getStatement" -> statement();
                case "insertRow", "updateRow", "deleteRow" ->
                    fence.execute(StatementCall.write(() -> Proxies.call(target, method, arguments)));
                default -> super.handle(proxy, method, arguments);
            };
        }

        @Override
        boolean isStreaming() throws SQLException {
            return statement instanceof Statement owner && !owner.isClosed() && owner.getFetchSize() < 0;
        }

        private @Nullable Object statement() throws SQLException {
            Statement own = target.getStatement();
            if (own != null && statement == null) {
                Class<?> type = own instanceof CallableStatement
                        ? CallableStatement.class
                        : own instanceof PreparedStatement ? PreparedStatement.class : Statement.class;
                statement = Proxies.create(type, new StatementHandler(own, null));
            }
            return own == null ? null : statement;
        }
    }

    private static boolean isFence(Class<?> type) {
        return type == ConnectionFence.class || type == OwnConnection.Bypassable.class;
    }
}
