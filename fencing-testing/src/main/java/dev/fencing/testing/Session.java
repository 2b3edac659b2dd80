package dev.fencing.testing;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A connection that the application has taken from a watched data source. */
final class Session {

    private final Watcher watcher;
    private final Connection connection;
    private final Connection watched;
    private volatile boolean isEnded;
    private volatile boolean hasTransaction;
    private volatile @Nullable Statement latest;

    Session(Watcher watcher, Connection connection) {
        this.watcher = watcher;
        this.connection = connection;
        this.watched = JdbcProxy.of(Connection.class, connection, this::onConnection);
    }

    Connection watched() {
        return watched;
    }

    Connection connection() {
        return connection;
    }

    /** Whether it has run a statement that is neither committed nor rolled back. */
    boolean hasTransaction() {
        return hasTransaction;
    }

    /** Sends a call during a test, and returns its result. */
    @Nullable
    Object send(Step step, JdbcProxy.Call call) throws Throwable {
        if (isEnded && step.kind() != Step.Kind.END) {
            throw new SQLException("The takeover test has ended this session.", "08003");
        }
        hasTransaction = step.isStatement() && !connection.getAutoCommit();
        return call.proceed();
    }

    /** Acts as if the database had ended it: the transaction is lost, and each further statement fails. */
    void end() throws SQLException {
        isEnded = true;
        rollBack();
    }

    /** Makes it usable after a round, because the application may keep it. */
    void release() throws SQLException {
        isEnded = false;
        rollBack();
    }

    void cancelStatement() throws SQLException {
        Statement statement = latest;
        if (statement != null && !statement.isClosed()) {
            statement.cancel();
        }
    }

    private void rollBack() throws SQLException {
        if (hasTransaction && !connection.isClosed()) {
            connection.rollback();
        }
        hasTransaction = false;
    }

    private @Nullable Object onConnection(Method method, List<Object> arguments, JdbcProxy.Call call) throws Throwable {
        String name = method.getName();
        if (name.equals("commit") || (hasTransaction && name.equals("setAutoCommit") && arguments.contains(true))) {
            return watcher.onSession(this, Step.Kind.COMMIT, "COMMIT", call);
        } else if (hasTransaction && arguments.isEmpty() && (name.equals("rollback") || name.equals("close"))) {
            return watcher.onSession(this, Step.Kind.END, name.toUpperCase(Locale.ROOT), call);
        }
        Object result = call.proceed();
        return result instanceof Statement statement
                ? watched(method.getReturnType(), statement, sqlIn(arguments, "a batch"))
                : result;
    }

    private Object watched(Class<?> type, Statement statement, String prepared) {
        return JdbcProxy.of(type, statement, (method, arguments, call) -> {
            if (method.getName().equals("getConnection")) {
                return watched;
            } else if (!method.getName().startsWith("execute")) {
                return call.proceed();
            }
            latest = statement;
            return watcher.onSession(
                    this,
                    method.getName().equals("executeQuery") ? Step.Kind.QUERY : Step.Kind.UPDATE,
                    sqlIn(arguments, prepared),
                    call);
        });
    }

    private static String sqlIn(List<Object> arguments, String otherwise) {
        return !arguments.isEmpty() && arguments.get(0) instanceof String sql ? sql : otherwise;
    }
}
