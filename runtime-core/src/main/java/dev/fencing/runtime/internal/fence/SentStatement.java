package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the wrapper remembers about a statement: its SQL, its batch and its warnings. Not thread-safe. */
final class SentStatement {
    private final Statement target;
    private final @Nullable String preparedSql;
    private @Nullable SqlShape preparedShape;
    private List<String> batchSql = List.of();
    private int batchSize;
    private Statement receiver;

    /** Whether the warnings were read before the wrapper's own statements could replace them. */
    private boolean hasReadWarnings;

    private @Nullable SQLWarning warnings;

    /** @param preparedSql null for a plain statement, and for a prepared one that the driver has made itself */
    SentStatement(Statement target, @Nullable String preparedSql) {
        this.target = target;
        this.receiver = target;
        this.preparedSql = preparedSql;
    }

    /** @param sql null if the call runs the prepared SQL */
    StatementCall call(@Nullable String sql, JdbcCall call) {
        hasReadWarnings = false;
        return new StatementCall(
                call, dialect -> sql == null ? prepared(dialect) : SqlShape.of(sql, dialect), false, this);
    }

    StatementCall batch(JdbcCall call) {
        hasReadWarnings = false;
        List<String> texts = batchSql;
        int size = batchSize;
        JdbcCall sending = () -> {
            after("clearBatch", null);
            return call.proceed();
        };
        return new StatementCall(sending, dialect -> batchShape(texts, size, dialect), size > 1, this);
    }

    /** Notes a call that has succeeded. */
    void after(String method, Object @Nullable [] arguments) {
        switch (method) {
            case "addBatch" -> {
                batchSize++;
                if (arguments != null) {
                    batchSql = batchSql.isEmpty() ? new ArrayList<>() : batchSql;
                    batchSql.add((String) arguments[0]);
                }
            }
            case "clearBatch" -> {
                batchSize = 0;
                batchSql = List.of();
            }
            case "clearWarnings" -> warnings = null;
            default -> {}
        }
    }

    @Nullable
    SQLWarning warnings() throws SQLException {
        return hasReadWarnings && !target.isClosed() ? warnings : target.getWarnings();
    }

    /** The statement on which a call is executed. */
    Statement receiver() {
        return receiver;
    }

    /** Hides a failure from HikariCP, which would close a connection on which it sees an outdated plan. */
    @Nullable
    Object belowPool(JdbcCall call) throws SQLException {
        if (target instanceof PreparedStatement && target.getClass().getName().startsWith("com.zaxxer.hikari.")) {
            receiver = target.unwrap(Statement.class);
        }
        try {
            return call.proceed();
        } finally {
            receiver = target;
        }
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
