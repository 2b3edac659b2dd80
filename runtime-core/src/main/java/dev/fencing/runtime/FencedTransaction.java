package dev.fencing.runtime;

import dev.fencing.runtime.internal.fence.TransactionBody;
import java.sql.Connection;
import java.sql.SQLException;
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
 *
 * <p>Any exception from your code rolls the transaction back. A deadlock, serialization failure or lock timeout becomes
 * {@code SQLTransactionRollbackException}, even if a library has wrapped it. Catch it around the call, not inside your
 * callback, and retry.
 *
 * <p>A {@code JdbcTemplate} on the pool would write outside the transaction, so create it on the connection:
 *
 * <pre>{@code
 * final class TemplateAccounts {
 *
 *     @FencedWrite("account")
 *     void credit(FencedTransaction tx, long id, long amount) {
 *         JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(tx.connection(), true));
 *         jdbc.update("UPDATE account SET balance = balance + ? WHERE id = ?", amount, id);
 *     }
 * }
 * }</pre>
 */
public final class FencedTransaction {

    private final TransactionBody body;

    FencedTransaction(TransactionBody body) {
        this.body = body;
    }

    /**
     * Returns the transaction's connection. It throws {@link IllegalStateException} on {@code commit()},
     * {@code rollback()}, {@code setAutoCommit} and {@code setTransactionIsolation}, and on any use after the
     * transaction. Savepoints work. Closing it has no effect. To roll back, throw an exception.
     *
     * <p>The checks follow {@code tx.connection()} through local variables, private methods, {@code DSL.using},
     * {@code Jdbi.create}, {@code Jdbi.open} and a {@code SingleConnectionDataSource}. They do not follow it into a
     * field, a method that is not private, or a lambda's parameter, as in JDBI's {@code useHandle}. Use the transaction
     * itself there. A helper that receives both the SQL and the connection is assumed to use that connection. An early
     * commit is reported, unless it happens in another file or a stored procedure.
     *
     * <p>Leave the commit to Fencing. A {@code COMMIT} statement, DDL that commits, or a commit on an unwrapped driver
     * object would skip the check.
     */
    public Connection connection() {
        return body.connection();
    }

    /** Returns the token of the claim that is checked before the commit. */
    public FencingToken token() {
        return body.token();
    }

    /**
     * Marks the job as done when this transaction commits, so that its writes cannot be repeated by a later claim. The
     * completion also serves as the claim check, which saves a statement.
     */
    public void completeOnCommit() {
        body.completeOnCommit();
    }

    static <T extends @Nullable Object, X extends Exception> TransactionBody.Work<T, X> asBody(Work<T, X> work) {
        return body -> work.run(new FencedTransaction(body));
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
