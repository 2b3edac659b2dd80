package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.BatchCounts;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.rows.Bindings;
import dev.fencing.runtime.internal.rows.UpdateCountInterpreter;
import dev.fencing.runtime.internal.rows.Write;
import dev.fencing.runtime.internal.rows.WriteHooks;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A JDBC batch of one fenced statement, with an outcome for each entry. Not thread-safe. */
public final class FencedBatch {

    private final Write statement;
    private final FencingToken token;
    private final WriteHooks hooks;
    private final List<Bindings> entries = new ArrayList<>();

    FencedBatch(Write statement, FencingToken token, WriteHooks hooks) {
        if (statement.kind() == Write.Kind.BULK) {
            throw new IllegalArgumentException("Only single-row writes can be batched: " + statement);
        }
        this.statement = statement;
        this.token = token;
        this.hooks = hooks;
    }

    /**
     * Adds an entry.
     *
     * @param parameters the values of all named parameters except {@code epoch} and {@code job}
     * @throws IllegalArgumentException if a parameter does not exist or is bound from the token
     * @throws IllegalStateException if a parameter is missing
     */
    public FencedBatch add(Map<String, ? extends @Nullable Object> parameters) {
        Bindings run = new Bindings(statement.sql(), statement.parameters(), token);
        parameters.forEach(run::set);
        run.requireAll();
        entries.add(run);
        return this;
    }

    /**
     * Executes the batch in the caller's transaction. Each entry that writes nothing costs a locking read.
     *
     * @return the outcomes, in the order of the entries
     * @throws UnreportedCountException if the driver reports no update counts; roll back
     * @throws java.sql.SQLTransactionRollbackException as {@link BoundStatement#execute(Connection)}
     * @throws ExecutionCancelledException as {@link BoundStatement#execute(Connection)}, for the first rejected entry
     * @throws IllegalStateException if the connection is in auto-commit mode, which could commit part of the batch
     */
    @CheckReturnValue
    public List<WriteOutcome> execute(Connection connection) throws SQLException {
        if (entries.isEmpty()) {
            return List.of();
        }
        Jdbc.requireTransaction(connection);
        hooks.beforeWrite();
        List<WriteOutcome> outcomes;
        try {
            outcomes = run(connection);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
        outcomes.forEach(outcome -> outcome.fencedOut().ifPresent(hooks::fencedOut));
        return outcomes;
    }

    /** As {@link #execute(Connection)}, in its own transaction, which commits only if every entry is applied. */
    @CheckReturnValue
    public List<WriteOutcome> execute(DataSource dataSource) throws SQLException {
        return OwnWork.inOwnTransaction(
                dataSource, this::execute, outcomes -> outcomes.stream().allMatch(WriteOutcome::isApplied));
    }

    private List<WriteOutcome> run(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        if (UpdateCountInterpreter.hasAmbiguousCount(statement, dialect)) {
            return runOneByOne(connection, dialect);
        }
        int[] counts;
        try (PreparedStatement batch =
                connection.prepareStatement(statement.sql().text())) {
            for (Bindings run : entries) {
                run.bind(batch, statement.sql(), dialect);
                batch.addBatch();
            }
            counts = batch.executeBatch();
        }
        List<WriteOutcome> outcomes = new ArrayList<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            int count = BatchCounts.reported(counts, i);
            outcomes.add(interpret(connection, dialect, entries.get(i)).interpret(count));
        }
        return outcomes;
    }

    /**
     * Executes the entries separately, for upserts on MySQL and MariaDB. Their update count does not show whether they
     * were applied, so each entry's row must be read before the next entry can change it.
     */
    private List<WriteOutcome> runOneByOne(Connection connection, Dialect dialect) throws SQLException {
        List<WriteOutcome> outcomes = new ArrayList<>(entries.size());
        for (Bindings run : entries) {
            outcomes.add(interpret(connection, dialect, run).run());
        }
        return outcomes;
    }

    private UpdateCountInterpreter interpret(Connection connection, Dialect dialect, Bindings run) {
        return new UpdateCountInterpreter(connection, dialect, statement, run, 1);
    }
}
