package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.jdbc.RestrictedConnection;
import dev.fencing.runtime.internal.store.JobStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The application's part of a fenced transaction. Not thread-safe. */
public final class TransactionBody {

    /** The application's work. */
    public interface Work<T extends @Nullable Object, X extends Exception> {
        T run(TransactionBody transaction) throws SQLException, X;
    }

    private final FencingToken token;
    private final RestrictedConnection connection;
    private final ClaimState.Phase before;
    private boolean completesJob;

    public TransactionBody(FencingToken token, Connection own) {
        this.token = token;
        this.connection = new RestrictedConnection(own);
        this.before = ClaimState.of(token).phase();
    }

    /** Returns the view of the connection that cannot end the transaction. */
    public Connection connection() {
        connection.requireOpen();
        return connection.view();
    }

    public FencingToken token() {
        return token;
    }

    public void completeOnCommit() {
        connection.requireOpen();
        completesJob = true;
    }

    /**
     * Registers the transaction in the {@link ClaimState}, so that ending the job on another connection throws. Returns
     * the step that removes it.
     */
    public Runnable open() {
        ClaimState.of(token).opened(connection);
        return () -> ClaimState.of(token).closed(connection);
    }

    public <T extends @Nullable Object, X extends Exception> T run(Work<T, X> work) throws SQLException, X {
        try {
            return work.run(this);
        } finally {
            connection.end();
        }
    }

    boolean completesJob() {
        return completesJob;
    }

    /**
     * Returns the completion, failure, retry or release that the work has sent itself, as by
     * {@code execution.complete(tx.connection())}. The row is checked, since a rollback to a savepoint undoes that
     * update and releases its lock.
     */
    Optional<ClaimState.Uncommitted> ending(Connection transaction, JobStatements statements) throws SQLException {
        return ClaimState.of(token).phase() instanceof ClaimState.Uncommitted ended
                        && !ended.equals(before)
                        && statements.confirm(transaction, token) instanceof Acknowledgement.NotHeld
                ? Optional.of(ended)
                : Optional.empty();
    }
}
