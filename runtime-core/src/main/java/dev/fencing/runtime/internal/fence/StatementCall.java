package dev.fencing.runtime.internal.fence;

import java.sql.SQLException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call that sends the application's SQL.
 *
 * @param shapes gives the shape of the SQL, on PostgreSQL or elsewhere. Outside a scope it is never asked.
 * @param isBatch whether it sends several statements, which in auto-commit mode commit one by one or in groups
 * @param statement null if the call is made on a result set
 */
record StatementCall(
        JdbcCall call,
        Function<Boolean, SqlShape> shapes,
        boolean isBatch,
        @Nullable SentStatement statement) implements JdbcCall {

    static StatementCall write(JdbcCall call) {
        return new StatementCall(call, any -> SqlShape.WRITE, false, null);
    }

    @Override
    public @Nullable Object proceed() throws SQLException {
        return call.proceed();
    }

    SqlShape shape(boolean isPostgreSql) {
        return shapes.apply(isPostgreSql);
    }

    /** Whether the driver may leave rows of the result on the server. */
    boolean mayStream() throws SQLException {
        return statement != null && statement.mayStream();
    }

    /** Returns the call in a form whose result and warnings outlast the statements that follow it. */
    JdbcCall whole() {
        SentStatement sent = statement;
        return sent == null ? call : () -> sent.whole(call);
    }

    StatementCall through(JdbcCall other) {
        return new StatementCall(other, shapes, isBatch, statement);
    }
}
