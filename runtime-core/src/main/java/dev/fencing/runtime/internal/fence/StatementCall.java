package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import java.sql.SQLException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call that sends the application's SQL.
 *
 * @param shapes gives the shape of the SQL in a dialect. Outside a scope it is never asked.
 * @param isBatch whether it sends several statements, which in auto-commit mode commit one by one or in groups
 * @param statement null if the call is made on a result set
 */
record StatementCall(
        JdbcCall call,
        Function<Dialect, SqlShape> shapes,
        boolean isBatch,
        @Nullable SentStatement statement) implements JdbcCall {

    static StatementCall write(JdbcCall call) {
        return new StatementCall(call, any -> SqlShape.WRITE, false, null);
    }

    @Override
    public @Nullable Object proceed() throws SQLException {
        return call.proceed();
    }

    SqlShape shape(Dialect dialect) {
        return shapes.apply(dialect);
    }

    Sending.Form form() throws SQLException {
        if (isBatch) {
            return Sending.Form.BATCH;
        }
        return statement != null && statement.mayStream() ? Sending.Form.FETCHED_IN_PARTS : Sending.Form.SINGLE;
    }

    /** Returns the call in a form whose result and warnings outlast the statements that follow it. */
    JdbcCall whole() {
        SentStatement own = statement;
        return own == null ? call : () -> own.whole(call);
    }

    StatementCall through(JdbcCall other) {
        return new StatementCall(other, shapes, isBatch, statement);
    }
}
