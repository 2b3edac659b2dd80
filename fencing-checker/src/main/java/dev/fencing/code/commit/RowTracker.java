package dev.fencing.code.commit;

import java.util.Optional;

/**
 * Holds the parts that follow the locked rows of one run. The interpreter hands them its queries, tests and
 * assignments.
 */
final class RowTracker {

    final TransactionModel model;
    final CallStack stack;
    final CheckedClaims checks;
    final RowHooks hooks;
    final boolean followsRows;
    final Rows rows = new Rows(this);
    final RowQueries queries = new RowQueries(this);
    final RowTests tests = new RowTests(this);
    final EpochComparisons comparisons = new EpochComparisons(this);
    final RowChanges changes = new RowChanges(this);
    final LoadedJobs loaded = new LoadedJobs(this);
    final Optional<EntityStores> stores;

    /** Without {@code followsRows}, no query starts a row, so no test in Java counts as a claim check. */
    RowTracker(CallStack stack, CheckedClaims checks, RowHooks hooks, boolean followsRows) {
        this.model = checks.model();
        this.stack = stack;
        this.checks = checks;
        this.hooks = hooks;
        this.followsRows = followsRows;
        this.stores = hooks.entities().map(listener -> new EntityStores(this, listener));
    }

    Rows rows() {
        return rows;
    }

    RowQueries queries() {
        return queries;
    }

    RowTests tests() {
        return tests;
    }

    EpochComparisons comparisons() {
        return comparisons;
    }

    RowChanges changes() {
        return changes;
    }

    LoadedJobs loaded() {
        return loaded;
    }

    Optional<EntityStores> stores() {
        return stores;
    }
}
