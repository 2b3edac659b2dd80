package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.rows.Bindings;
import dev.fencing.runtime.internal.rows.UpdateCountInterpreter;
import dev.fencing.runtime.internal.rows.Write;
import dev.fencing.runtime.internal.rows.WriteHooks;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A fenced statement with its token and parameter values, for one execution. Not thread-safe.
 *
 * @see FencedStatement
 */
public final class BoundStatement {

    private final Write statement;
    private final Bindings bindings;
    private final WriteHooks hooks;
    private long expected = 1;
    private boolean isExpectationSet;

    BoundStatement(Write statement, FencingToken token, WriteHooks hooks) {
        this.statement = statement;
        this.bindings = new Bindings(statement.sql(), statement.parameters(), token);
        this.hooks = hooks;
    }

    /**
     * Sets a named parameter.
     *
     * @param name the name without its colon
     * @param value any value that {@link java.sql.PreparedStatement#setObject(int, Object)} accepts, or an
     *     {@link java.time.Instant}
     * @throws IllegalArgumentException if the parameter does not exist or is bound from the token
     */
    @CheckReturnValue
    public BoundStatement set(String name, @Nullable Object value) {
        bindings.set(name, value);
        return this;
    }

    /**
     * Sets the expected update count of a bulk write. Any other count is {@link WriteOutcome.Partial}.
     *
     * @param rows at least 1
     */
    @CheckReturnValue
    public BoundStatement expect(long rows) {
        if (rows < 1 || statement.kind() != Write.Kind.BULK) {
            throw new IllegalArgumentException("expect(n) requires a bulk statement and n of at least 1.");
        }
        expected = rows;
        isExpectationSet = true;
        return this;
    }

    /**
     * Executes the statement in the caller's transaction. If it writes nothing, a locking read determines why.
     *
     * @throws java.sql.SQLTransactionRollbackException after a deadlock, serialization failure or lock timeout; retry
     *     in a new transaction
     * @throws FencedOutException if the statement is bound to an execution and was rejected
     * @throws ExecutionCancelledException if it is bound to a cancelled execution
     * @throws IllegalStateException if a parameter is not set, a matching row with an acceptable epoch was not written,
     *     or a bulk write is run in auto-commit mode
     */
    @CheckReturnValue
    public WriteOutcome execute(Connection connection) throws SQLException {
        requireComplete();
        if (statement.needsTransaction()) {
            Jdbc.requireTransaction(connection);
        }
        hooks.beforeWrite();
        WriteOutcome outcome;
        try {
            outcome = run(connection);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
        outcome.fencedOut().ifPresent(hooks::fencedOut);
        return outcome;
    }

    /** As {@link #execute(Connection)}, in a transaction of its own, rolled back unless the write was applied. */
    @CheckReturnValue
    public WriteOutcome execute(DataSource dataSource) throws SQLException {
        return OwnWork.inOwnTransaction(dataSource, this::execute, WriteOutcome::isApplied);
    }

    private WriteOutcome run(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        UpdateCountInterpreter interpreter =
                new UpdateCountInterpreter(connection, dialect, statement, bindings, expected);
        return interpreter.run();
    }

    private void requireComplete() {
        bindings.requireAll();
        if (statement.kind() == Write.Kind.BULK && !isExpectationSet) {
            throw new IllegalStateException("A bulk write needs an expected row count. Call expect(n).");
        }
    }
}
