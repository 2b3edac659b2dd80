package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A transaction that commits only if its claim is still current. It fences every insert, update and delete made through
 * {@link #connection()}, in tables that are in the job table's database. They need no epoch column.
 *
 * <pre>{@code
 * execution.runInTransaction(dataSource, tx -> {
 *     stock.reserve(tx, sku, 1);
 *     tx.completeOnCommit();
 * });
 * }</pre>
 *
 * <p>The claim is checked last, under the lock of the job's row. Renewals therefore continue during the work, and no
 * other worker can take the job over between the check and the commit. While the transaction is open, ending the job on
 * another connection throws {@link IllegalStateException}.
 *
 * <p>If the worker is paused past its lease, the worker that takes the job over ends the transaction's database session
 * to free its locks. Every exception but {@link OutcomeUnknownException} means that the transaction did not commit.
 *
 * <p>Workers that hold different jobs do not fence each other out, even if they write the same row. Read a value that
 * you will write back with {@code SELECT … FOR UPDATE}. Not thread-safe.
 */
public final class FencedTransaction {

    private final FencingToken token;
    private final RestrictedConnection connection;
    private boolean completesJob;
    private final ClaimState.Phase before;

    FencedTransaction(FencingToken token, Connection connection) {
        this.token = token;
        this.before = token.state().phase();
        this.connection = new RestrictedConnection(connection);
    }

    /**
     * Returns the transaction's connection. It throws {@link IllegalStateException} on {@code commit()},
     * {@code rollback()}, {@code setAutoCommit} and {@code setTransactionIsolation}, and on any use after the
     * transaction. Savepoints work. Closing it has no effect. To roll back, throw an exception.
     */
    public Connection connection() {
        connection.requireOpen();
        return connection.view();
    }

    /** Returns the token of the claim that is checked before the commit. */
    public FencingToken token() {
        return token;
    }

    /**
     * Marks the job as done when this transaction commits, so that its writes cannot be repeated by a later claim. The
     * completion also serves as the claim check, which saves a statement.
     */
    public void completeOnCommit() {
        connection.requireOpen();
        completesJob = true;
    }

    static <T extends @Nullable Object, X extends Exception> T run(
            TransactionFence fence, DataSource dataSource, OptionalInt isolation, Work<T, X> work)
            throws SQLException, X {
        try {
            return commit(fence, dataSource, isolation, work);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        } catch (RuntimeException e) {
            RetryableFailure.throwIfCauseOf(e);
            throw e;
        }
    }

    private static <T extends @Nullable Object, X extends Exception> T commit(
            TransactionFence fence, DataSource dataSource, OptionalInt isolation, Work<T, X> work)
            throws SQLException, X {
        List<T> result = new ArrayList<>(1);
        try (OwnConnection own = OwnConnection.forTransaction(dataSource)) {
            Jdbc.Cleanup restore = isolation.isPresent()
                    ? Dialect.of(own.connection()).isolate(own.connection(), isolation.getAsInt())
                    : () -> {};
            own.afterTransaction(() -> {
                fence.release();
                restore.close();
            });
            result.add(fence.<T, X>run(own.connection(), work, false));
            fence.beforeCommit();
            own.commit();
            fence.afterCommit();
        } catch (Exception failure) {
            if (fence.restart()) {
                return commit(fence, dataSource, isolation, work);
            }
            if (!fence.resolve(failure)) {
                throw failure;
            }
        }
        return result.get(0);
    }

    static <T extends @Nullable Object, X extends Exception> T join(
            Arbiter arbiter, Connection connection, FencingToken token, Work<T, X> work) throws SQLException, X {
        Jdbc.requireTransaction(connection);
        FencedTransaction transaction = new FencedTransaction(token, connection);
        Runnable close = transaction.open();
        try {
            T result = transaction.runBody(work);
            transaction.check(arbiter, connection);
            return result;
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        } finally {
            close.run();
        }
    }

    /**
     * Registers the transaction in the {@link ClaimState}, so that ending the job on another connection throws. Returns
     * the step that removes it.
     */
    Runnable open() {
        token.state().opened(connection);
        return () -> token.state().closed(connection);
    }

    /**
     * Checks the claim and locks the job's row. Returns the completion, failure, retry or release that commits with
     * this transaction, if any.
     */
    @CanIgnoreReturnValue
    Optional<ClaimState.Uncommitted> check(Arbiter arbiter, Connection own) throws SQLException {
        return checkClaim(arbiter, own) && token.state().phase() instanceof ClaimState.Uncommitted ended
                ? Optional.of(ended)
                : Optional.empty();
    }

    <T extends @Nullable Object, X extends Exception> T runBody(Work<T, X> work) throws SQLException, X {
        try {
            return work.run(this);
        } finally {
            connection.end();
        }
    }

    /** Locks the job's row and throws unless the claim is current. Returns whether the job has ended. */
    private boolean checkClaim(Arbiter arbiter, Connection own) throws SQLException {
        // The work may have ended the job itself, as by execution.complete(tx.connection()). The row is still checked,
        // since a rollback to a savepoint undoes that update and releases its lock.
        if (token.state().phase() instanceof ClaimState.Uncommitted ended
                && !ended.equals(before)
                && arbiter.statements().confirm(own, token) instanceof Acknowledgement.NotHeld) {
            return true;
        }
        Acknowledgement answer = completesJob ? arbiter.complete(own, token) : arbiter.confirm(own, token);
        answer.orThrow();
        return completesJob;
    }

    /**
     * The body of a fenced transaction that returns a value.
     *
     * @param <T> the result
     * @param <X> a checked exception that it throws besides {@link SQLException}
     */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object, X extends Exception> {

        /** Does the work. Any exception rolls the transaction back. */
        T run(FencedTransaction transaction) throws SQLException, X;
    }

    /**
     * The body of a fenced transaction that returns nothing.
     *
     * @param <X> a checked exception that it throws besides {@link SQLException}
     */
    @FunctionalInterface
    public interface Action<X extends Exception> {

        /** Does the work. Any exception rolls the transaction back. */
        void run(FencedTransaction transaction) throws SQLException, X;
    }
}
