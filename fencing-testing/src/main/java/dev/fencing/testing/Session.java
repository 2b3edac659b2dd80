package dev.fencing.testing;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A connection that the application has taken from a watched data source. */
final class Session {

    /** The steps of its open transaction. The monitor of the {@link Round} guards both lists. */
    final List<Step> open = new ArrayList<>();

    /** Those of them that have reported written rows. */
    final List<Step> writes = new ArrayList<>();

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

    /** Whether the result of the latest statement says that it has written rows. */
    boolean reportsRows(Step step, @Nullable Object result) {
        Statement statement = latest;
        try {
            if (result instanceof int[] counts) {
                return Arrays.stream(counts).anyMatch(count -> count != 0);
            } else if (result instanceof long[] counts) {
                return Arrays.stream(counts).anyMatch(count -> count != 0);
            } else if (result instanceof ResultSet rows) {
                return Step.indexOf("RETURNING", step.sql()) >= 0 && rows.isBeforeFirst();
            } else if (result instanceof Boolean hasRows) {
                return !hasRows && statement != null && statement.getUpdateCount() > 0;
            }
            return result instanceof Number count && count.longValue() > 0;
        } catch (SQLException unknown) {
            return true;
        }
    }

    /** Acts as if the database had ended it: the transaction is lost, and each further statement fails. */
    void end() throws SQLException {
        isEnded = true;
        rollBack();
    }

    /** Makes it usable after a round, because the application may keep it. */
    void release() throws SQLException {
        isEnded = false;
        open.clear();
        writes.clear();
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
                ? watched(method.getReturnType(), statement, sqlIn(arguments, ""))
                : result;
    }

    private Object watched(Class<?> type, Statement statement, String prepared) {
        List<String> batch = new ArrayList<>();
        return JdbcProxy.of(type, statement, (method, arguments, call) -> {
            if (method.getName().equals("getConnection")) {
                return watched;
            } else if (!method.getName().startsWith("execute")) {
                if (method.getName().equals("addBatch") && !arguments.isEmpty()) {
                    batch.add(sqlIn(arguments, ""));
                }
                return call.proceed();
            }
            String sql = sqlIn(arguments, prepared + String.join("; ", batch));
            batch.clear();
            latest = statement;
            return watcher.onSession(
                    this, method.getName().equals("executeQuery") ? Step.Kind.QUERY : Step.Kind.UPDATE, sql, call);
        });
    }

    private static String sqlIn(List<Object> arguments, String otherwise) {
        return !arguments.isEmpty() && arguments.get(0) instanceof String sql ? sql : otherwise;
    }
}
