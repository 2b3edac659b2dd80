package dev.fencing.runtime;

import dev.fencing.runtime.internal.rows.Bindings;
import dev.fencing.runtime.internal.rows.NamedSql;
import dev.fencing.runtime.internal.rows.TargetRows;
import dev.fencing.runtime.internal.rows.WriteHooks;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads values that a worker will write back. One statement locks the rows and returns their values with their epochs;
 * if a newer claim has written one of them, the read throws {@link FencedOutException}.
 *
 * <pre>{@code
 * private static final FencedRead QUANTITY = FencedRead.locking("quantity", ITEM);
 *
 * int quantity = QUANTITY.bind(execution).set("sku", sku).one(connection, row -> row.getInt(1)).orElseThrow();
 * }</pre>
 *
 * <p>A fenced write alone does not prevent a lost update: until the current holder has written a row, the row still
 * accepts older epochs. Immutable; meant for a constant.
 *
 * <p>The lock does not protect a row that does not exist.
 */
@CheckReturnValue
public final class FencedRead {

    private final TargetRows rows;
    private final NamedSql query;
    private final Optional<NamedSql> stamp;
    private final Set<String> parameters;

    private FencedRead(String columns, TargetRows rows, Optional<NamedSql> stamp) {
        rows.requireCondition();
        if (columns.isBlank()) {
            throw new IllegalArgumentException("Name the columns to read from " + rows.table() + ".");
        }
        this.rows = rows;
        this.query = rows.lockingRead(columns);
        this.stamp = stamp;
        this.parameters = query.names().stream()
                .filter(name -> !name.equals(NamedSql.EPOCH) && !name.equals(NamedSql.JOB))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns a read whose write follows in the same transaction. The lock keeps all other writers out until then.
     *
     * <p>Call {@code execution.complete(connection)} in that transaction too, or a later claim may apply the change
     * again.
     *
     * @param columns an SQL select list, such as {@code "quantity, reserved"}; never user input
     */
    public static FencedRead locking(String columns, FencedRows rows) {
        return new FencedRead(columns, rows.target(), Optional.empty());
    }

    /**
     * Returns a read whose write follows in a later transaction. A second statement stores the claim's epoch in the
     * rows, and must be committed. From then on the rows refuse older claims, and if a newer claim writes them in
     * between, this claim's write is fenced out. A sequence column is set to 0, so number the writes from 1.
     *
     * @param columns an SQL select list; never user input
     * @throws IllegalArgumentException if the rows allow only one write per claim: they are not reentrant and have no
     *     sequence column
     */
    static FencedRead stamping(String columns, FencedRows rows) {
        if (!rows.target().isReentrant() && rows.target().sequenceColumn().isEmpty()) {
            throw new IllegalArgumentException("A stamp would use up the one write that " + rows.table()
                    + " allows per claim. Make the rows reentrant, or give them a sequence column.");
        }
        return new FencedRead(columns, rows.target(), Optional.of(rows.target().stamp()));
    }

    /** Binds the read to a claim. */
    public BoundRead bind(FencingToken token) {
        return bind(token, WriteHooks.NONE);
    }

    /** Binds the read to an execution, which is cancelled if the read is fenced out. */
    public BoundRead bind(Execution execution) {
        return bind(execution.token(), execution.hooks());
    }

    private BoundRead bind(FencingToken token, WriteHooks hooks) {
        rows.requireOrderOf(token);
        return new BoundRead(rows, query, stamp, new Bindings(query, parameters, token), hooks);
    }

    @Override
    public String toString() {
        return query.text();
    }
}
