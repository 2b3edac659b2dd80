package dev.fencing.runtime;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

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
 *         FencedRows.of("inventory").where("sku = :sku"));
 *
 * RESERVE.bind(token).set("n", 1).set("sku", sku).execute(connection).orThrow();
 * }</pre>
 *
 * <p>{@code :epoch} and {@code :job} are bound from the token and cannot be overridden. The statement must use
 * {@code :epoch}. Its SQL is not rewritten: the build-time checks verify the predicate.
 *
 * <p>Immutable; store it in a constant.
 */
@CheckReturnValue
public final class FencedStatement {

    static final String EPOCH = "epoch";
    static final String JOB = "job";
    static final String SEQUENCE = "seq";

    /** How the update count is interpreted. */
    enum Kind {
        /** The update count must be 1. A count of 0 means that the row is missing or has rejected the epoch. */
        ONE_ROW,
        /** The caller sets the expected number of rows. */
        BULK,
        /** One row is expected. If the database counts unchanged rows, the row is read to confirm the write. */
        UPSERT,
        /** Any count is accepted, including 0, provided that the claim is current. */
        INSERT,
        /** Nothing is written; only the epochs of the rows are checked. */
        ASSERTION
    }

    private final Kind kind;
    private final NamedSql sql;
    private final List<FencedRows> rows;
    private final Set<String> parameters;

    private FencedStatement(Kind kind, String sql, List<FencedRows> rows) {
        this.kind = kind;
        this.sql = NamedSql.parse(sql);
        this.rows = rows;
        rows.forEach(FencedRows::requireCondition);
        if (kind != Kind.ASSERTION && !this.sql.uses(EPOCH)) {
            throw new IllegalArgumentException("The statement does not use :epoch. Add the epoch predicate: " + sql);
        }
        Set<String> names = new LinkedHashSet<>(this.sql.names());
        for (FencedRows target : rows) {
            names.addAll(target.lockingRead().names());
            if (target.sequenceColumn().isPresent()) {
                names.add(SEQUENCE);
            }
        }
        names.removeAll(Set.of(EPOCH, JOB));
        this.parameters = Set.copyOf(names);
    }

    /** Creates an UPDATE of one row. */
    public static FencedStatement update(String sql, FencedRows row) {
        return new FencedStatement(Kind.ONE_ROW, sql, List.of(row));
    }

    /** Creates a DELETE of one row. */
    public static FencedStatement delete(String sql, FencedRows row) {
        return new FencedStatement(Kind.ONE_ROW, sql, List.of(row));
    }

    /** Creates an UPDATE or DELETE of several rows. Set their number with {@link BoundStatement#expect}. */
    public static FencedStatement bulk(String sql, FencedRows rows) {
        return new FencedStatement(Kind.BULK, sql, List.of(rows));
    }

    /**
     * Creates an upsert of one row ({@code ON CONFLICT}, {@code ON DUPLICATE KEY}, {@code MERGE}). A stale worker can
     * still insert a missing row. To prevent that, use {@link #upsert(String, FencedRows, JobTable)}.
     */
    public static FencedStatement upsert(String sql, FencedRows row) {
        return new FencedStatement(Kind.UPSERT, sql, List.of(row));
    }

    /**
     * Creates an upsert of one row that also checks the claim, in the job table's database. The statement takes its
     * values from {@code SELECT … WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR
     * SHARE)}.
     */
    public static FencedStatement upsert(String sql, FencedRows row, JobTable arbiter) {
        return new FencedStatement(Kind.UPSERT, sql, List.of(row, FencedRows.ofArbiter(arbiter)));
    }

    /**
     * Creates an INSERT that checks the claim, in the job table's database, since a new row has no epoch to compare:
     * {@code INSERT … SELECT … WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE)}.
     * The lock is {@code LOCK IN SHARE MODE} on MariaDB and MySQL, and {@code FOR UPDATE} on H2.
     */
    public static FencedStatement insert(String sql, JobTable arbiter) {
        return new FencedStatement(Kind.INSERT, sql, List.of(FencedRows.ofArbiter(arbiter)));
    }

    /**
     * Creates a check that locks the rows and verifies that none has a newer epoch, so that a long execution can stop
     * early. It writes nothing, and cannot detect a newer claim that has not yet written these rows.
     */
    public static FencedStatement assertion(FencedRows rows) {
        return new FencedStatement(Kind.ASSERTION, "", List.of(rows.reentrant()));
    }

    /** Binds the statement to a claim. */
    public BoundStatement bind(FencingToken token) {
        requireOrderOf(token);
        return new BoundStatement(this, token, WriteHooks.NONE);
    }

    /**
     * Binds the statement to an execution. It does not run after a cancellation. If it is fenced out, it cancels the
     * execution and throws {@link FencedOutException}.
     */
    public BoundStatement bind(Execution execution) {
        requireOrderOf(execution.token());
        return new BoundStatement(this, execution.token(), execution.hooks());
    }

    /** Starts a batch of this statement under one claim. */
    public FencedBatch batch(FencingToken token) {
        requireOrderOf(token);
        return new FencedBatch(this, token, WriteHooks.NONE);
    }

    /** As {@link #batch(FencingToken)}, as part of an execution. */
    public FencedBatch batch(Execution execution) {
        requireOrderOf(execution.token());
        return new FencedBatch(this, execution.token(), execution.hooks());
    }

    private void requireOrderOf(FencingToken token) {
        rows.forEach(target -> target.requireOrderOf(token));
    }

    Kind kind() {
        return kind;
    }

    /**
     * Whether auto-commit mode is refused. A bulk write must be rolled back if it changes only some of its rows, and an
     * assertion must keep its locks.
     */
    boolean needsTransaction() {
        return kind == Kind.BULK || kind == Kind.ASSERTION;
    }

    NamedSql sql() {
        return sql;
    }

    List<FencedRows> rows() {
        return rows;
    }

    /** Returns the names of the parameters that the caller sets. */
    Set<String> parameters() {
        return parameters;
    }

    @Override
    public String toString() {
        return sql.text().strip();
    }
}
