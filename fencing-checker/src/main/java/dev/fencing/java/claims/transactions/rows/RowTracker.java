package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.claimcheck.CallStack;
import dev.fencing.java.claims.transactions.claimcheck.CheckedClaims;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import java.util.Optional;

/**
 * Holds the parts that follow the locked rows of one run. The interpreter hands them its queries, tests and
 * assignments.
 */
public final class RowTracker {

    final TransactionModel model;
    final CallStack stack;
    final ClaimKeys keys;
    final CheckedClaims checks;
    final RowHooks hooks;
    final boolean followsRows;
    public final OverwriteLog traces = new OverwriteLog();
    public final LockedRowStore rows = new LockedRowStore(this);
    public final RowQueries queries = new RowQueries(this);
    public final RowTests tests = new RowTests(this);
    public final EpochComparisons comparisons = new EpochComparisons(this);
    public final RowAssignments changes = new RowAssignments(this);
    public final LoadedJobs loaded = new LoadedJobs(this);
    public final Optional<EntityStores> stores;

    /** Without {@code followsRows}, no query starts a row, so no test in Java counts as a claim check. */
    public RowTracker(
            TransactionModel model,
            CallStack stack,
            ClaimKeys keys,
            CheckedClaims checks,
            RowHooks hooks,
            boolean followsRows) {
        this.model = model;
        this.keys = keys;
        this.stack = stack;
        this.checks = checks;
        this.hooks = hooks;
        this.followsRows = followsRows;
        this.stores = hooks.entities().map(listener -> new EntityStores(this, listener));
    }
}
