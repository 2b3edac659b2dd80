package dev.fencing.runtime;

import dev.fencing.runtime.internal.rows.Write;
import dev.fencing.runtime.internal.rows.WriteHooks;
import java.util.List;

/**
 * A SQL write with an epoch predicate, to be bound to a token and executed.
 *
 * <pre>{@code
 * private static final FencedStatement RESERVE = FencedStatement.update(
 *         """
 *         UPDATE inventory
 *            SET reserved = reserved + :n, writer_epoch = :epoch
 *          WHERE sku = :sku AND writer_epoch < :epoch
 *         """,
 *         FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = :sku"));
 *
 * RESERVE.bind(token).set("n", 1).set("sku", sku).execute(connection).orThrow();
 * }</pre>
 *
 * <p>{@code :epoch} and {@code :job} are bound from the token and cannot be overridden. The statement must use
 * {@code :epoch}. Its SQL is not rewritten: the build-time checks verify the predicate.
 *
 * <p>Immutable; store it in a constant.
 *
 * <p>With a {@code Connection}, the statement joins your transaction. With a {@code DataSource}, it runs in its own,
 * which commits only if the whole write was applied.
 *
 * <p>In bulk writes and batches, roll back after {@code IncompleteWriteException} or {@code UnreportedCountException}.
 *
 * <p>With the epoch predicate on plain JDBC, the transactions that you or {@code execute(dataSource)} open are not
 * marked, so nobody ends the session of a worker that is paused in one. No stale write overwrites a newer one, but the
 * successor has to wait for the paused worker's locks. Fencing reports that wait only if the locked row is the job's
 * own.
 *
 * <p>To avoid the wait, write in a fenced transaction or in auto-commit mode. Otherwise set {@code lock_timeout} or
 * {@code innodb_lock_wait_timeout}. PostgreSQL's {@code idle_in_transaction_session_timeout} also frees the locks.
 * However, it ends healthy jobs that wait for a remote call, and misses a worker that was paused while receiving a
 * result.
 */
@CheckReturnValue
public final class FencedStatement {

    private final Write write;

    private FencedStatement(Write.Kind kind, String sql, List<FencedRows> rows) {
        this.write = Write.of(kind, sql, rows.stream().map(FencedRows::target).toList());
    }

    /** Creates an UPDATE of one row. */
    public static FencedStatement update(String sql, FencedRows row) {
        return new FencedStatement(Write.Kind.ONE_ROW, sql, List.of(row));
    }

    /** Creates a DELETE of one row. */
    public static FencedStatement delete(String sql, FencedRows row) {
        return new FencedStatement(Write.Kind.ONE_ROW, sql, List.of(row));
    }

    /** Creates an UPDATE or DELETE of several rows. Set their number with {@link BoundStatement#expect}. */
    public static FencedStatement bulk(String sql, FencedRows rows) {
        return new FencedStatement(Write.Kind.BULK, sql, List.of(rows));
    }

    /**
     * Creates an upsert of one row ({@code ON CONFLICT}, {@code ON DUPLICATE KEY}, {@code MERGE}). A stale worker can
     * still insert a missing row. To prevent that, use {@link #upsert(String, FencedRows, JobTable)}.
     */
    public static FencedStatement upsert(String sql, FencedRows row) {
        return new FencedStatement(Write.Kind.UPSERT, sql, List.of(row));
    }

    /**
     * Creates an upsert of one row that also checks the claim, in the job table's database. The statement takes its
     * values from {@code SELECT … WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR
     * SHARE)}.
     */
    public static FencedStatement upsert(String sql, FencedRows row, JobTable arbiter) {
        return new FencedStatement(Write.Kind.UPSERT, sql, List.of(row, FencedRows.ofArbiter(arbiter)));
    }

    /**
     * Creates an INSERT that checks the claim, in the job table's database, since a new row has no epoch to compare:
     * {@code INSERT … SELECT … WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE)}.
     * The lock is {@code LOCK IN SHARE MODE} on MariaDB and MySQL, and {@code FOR UPDATE} on H2.
     */
    public static FencedStatement insert(String sql, JobTable arbiter) {
        return new FencedStatement(Write.Kind.INSERT, sql, List.of(FencedRows.ofArbiter(arbiter)));
    }

    /** Binds the statement to a claim. */
    public BoundStatement bind(FencingToken token) {
        write.requireOrderOf(token);
        return new BoundStatement(write, token, WriteHooks.NONE);
    }

    /**
     * Binds the statement to an execution. It does not run after a cancellation. If it is fenced out, it cancels the
     * execution and throws {@link FencedOutException}.
     */
    public BoundStatement bind(Execution execution) {
        write.requireOrderOf(execution.token());
        return new BoundStatement(write, execution.token(), execution.hooks());
    }

    /** Starts a batch of this statement under one claim. */
    public FencedBatch batch(FencingToken token) {
        write.requireOrderOf(token);
        return new FencedBatch(write, token, WriteHooks.NONE);
    }

    /** As {@link #batch(FencingToken)}, as part of an execution. */
    public FencedBatch batch(Execution execution) {
        write.requireOrderOf(execution.token());
        return new FencedBatch(write, execution.token(), execution.hooks());
    }

    @Override
    public String toString() {
        return write.toString();
    }
}
