package dev.fencing.annotations;

/** How a {@link FencedTable} rejects the writes of a worker that has lost its claim. */
public enum Fence {

    /** Every write compares the row's epoch column with the claim's epoch. The table may be in any database. */
    EPOCH,

    /**
     * The writing transaction checks the claim under a lock on the job's row. The table needs no epoch column, but must
     * be in the same database as the claim table.
     */
    TRANSACTION
}
