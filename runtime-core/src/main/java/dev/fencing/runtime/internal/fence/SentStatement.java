package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.lang.reflect.Method;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the wrapper remembers about a statement: its SQL, its batch and its warnings. Not thread-safe. */
final class SentStatement {
    private final Statement target;
    private final @Nullable String preparedSql;
    private @Nullable SqlShape preparedShape;
    private @Nullable SqlShape plainShape;
    private List<String> batchSql = List.of();
    private int batchSize;

    /** Whether the warnings were read before the wrapper's own statements could replace them. */
    private boolean hasReadWarnings;

    private @Nullable SQLWarning warnings;

    /** Null if the driver must send this statement's writes itself. */
    private volatile @Nullable CountingWrite counter;

    /** The JDBC method of the current call, if that may go through {@link #counter}. */
    private @Nullable String countingMethod;

    /** Whether the current result is that of {@link #counter}. */
    private boolean hasCounted;

    /**
     * @param preparedSql null for a plain statement, and for a prepared one that the driver has made itself
     * @param mayCount whether it was made without options, for a job or a non-job writer
     */
    SentStatement(Statement target, @Nullable String preparedSql, boolean mayCount) {
        this.target = target;
        this.preparedSql = preparedSql;
        this.counter = mayCount ? new CountingWrite(target) : null;
    }

    /** @param arguments null if the call runs the prepared SQL */
    StatementCall call(String method, Object @Nullable [] arguments, JdbcCall call) {
        String sql = arguments == null ? null : (String) arguments[0];
        String text = arguments == null ? preparedSql : preparedSql == null && arguments.length == 1 ? sql : null;
        hasReadWarnings = false;
        hasCounted = false;
        countingMethod = null;
        plainShape = null;
        CountingWrite counting = counter;
        if (counting != null && text != null && !method.equals("executeQuery")) {
            counting.use(text);
            countingMethod = method;
        }
        return new StatementCall(
                () -> byDriver(call), dialect -> sql == null ? prepared(dialect) : plain(sql, dialect), false, this);
    }

    boolean canCount(Session session) throws SQLException {
        CountingWrite counting = counter;
        return counting != null
                && countingMethod != null
                && counting.canBeSent(session.connection(), session.dialect());
    }

    /** Returns the means to send the current call, if {@link #canCount}. */
    CountingWrite counter() {
        hasCounted = true;
        return Objects.requireNonNull(counter);
    }

    /** Returns what the current call returns, after {@link #counter} has sent it. */
    Object countedResult() {
        long count = counter().count();
        return switch (String.valueOf(countingMethod)) {
            case "execute" -> false;
            case "executeLargeUpdate" -> count;
            default -> asInt(count);
        };
    }

    /** Returns the answer to a call that asks for the update count, given the driver's. */
    Object updateCount(Object answer) {
        if (!hasCounted) {
            return answer;
        }
        return answer instanceof Long
                ? (Object) counter().count()
                : (Object) asInt(counter().count());
    }

    /** Stops a write that {@link #counter} is sending. Any thread may call this. */
    void cancel() throws SQLException {
        CountingWrite counting = counter;
        if (counting != null) {
            counting.cancel();
        }
    }

    StatementCall batch(JdbcCall call) {
        hasReadWarnings = false;
        countingMethod = null;
        List<String> texts = batchSql;
        int size = batchSize;
        JdbcCall sending = () -> {
            clearBatch();
            return byDriver(call);
        };
        return new StatementCall(sending, dialect -> batchShape(texts, size, dialect), size > 1, this);
    }

    /** Notes a call that has succeeded. */
    void after(Method method, Object[] arguments) {
        CountingWrite counting = counter;
        if (counting != null) {
            counting.after(method, arguments);
        }
        switch (method.getName()) {
            case "addBatch" -> {
                batchSize++;
                if (arguments != null) {
                    batchSql = batchSql.isEmpty() ? new ArrayList<>() : batchSql;
                    batchSql.add((String) arguments[0]);
                }
            }
            case "clearBatch" -> clearBatch();
            case "clearWarnings" -> warnings = null;
            default -> {}
        }
    }

    @Nullable
    SQLWarning warnings() throws SQLException {
        if (hasCounted && !target.isClosed()) {
            return counter().warnings();
        }
        return hasReadWarnings && !target.isClosed() ? warnings : target.getWarnings();
    }

    boolean mayStream() throws SQLException {
        return target.getFetchSize() != 0;
    }

    /** Makes the driver fetch the whole result and the warnings, because neither would outlast a commit. */
    @Nullable
    Object whole(JdbcCall call) throws SQLException {
        int fetchSize = target.getFetchSize();
        if (fetchSize != 0) {
            target.setFetchSize(0);
        }
        Jdbc.Cleanup restore = fetchSize == 0 ? () -> {} : () -> target.setFetchSize(fetchSize);
        try (restore) {
            Object result = call.proceed();
            warnings = target.getWarnings();
            hasReadWarnings = true;
            return result;
        }
    }

    private @Nullable Object byDriver(JdbcCall call) throws SQLException {
        hasCounted = false;
        if (preparedSql == null) {
            counter = null; // only the driver's next call would discard this call's results
        }
        return call.proceed();
    }

    private void clearBatch() {
        batchSize = 0;
        batchSql = List.of();
    }

    private static int asInt(long count) {
        return count > Integer.MAX_VALUE ? Statement.SUCCESS_NO_INFO : (int) count;
    }

    private SqlShape plain(String sql, Dialect dialect) {
        if (plainShape == null) {
            plainShape = SqlShape.of(sql, dialect);
        }
        return plainShape;
    }

    private SqlShape prepared(Dialect dialect) {
        if (preparedShape == null) {
            preparedShape = SqlShape.of(preparedSql == null ? SqlTokens.DOUBT : preparedSql, dialect);
        }
        return preparedShape;
    }

    private SqlShape batchShape(List<String> texts, int size, Dialect dialect) {
        if (texts.isEmpty()) {
            return size == 0 || !(target instanceof PreparedStatement) ? SqlShape.WRITE : prepared(dialect);
        }
        List<SqlShape> shapes = new ArrayList<>();
        texts.forEach(text -> shapes.add(SqlShape.of(text, dialect)));
        if (size > texts.size()) {
            shapes.add(prepared(dialect));
        }
        return SqlShape.ofBatch(shapes);
    }
}
