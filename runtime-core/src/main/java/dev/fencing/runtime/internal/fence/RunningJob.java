package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;

/** An execution whose commits a {@code FencingDataSource} fences, on its own thread and those that it is carried to. */
public final class RunningJob {
    private final Fences fences;
    private final KeptClaim claim;
    private final Object execution;
    private volatile boolean hasEnded;

    /** The isolation level of a connection whose borrower has not chosen one. Asking for it takes a round trip. */
    private volatile OptionalInt poolIsolation = OptionalInt.empty();

    public RunningJob(Fences fences, KeptClaim claim, Object execution) {
        this.fences = fences;
        this.claim = claim;
        this.execution = execution;
    }

    /** The object by which the application knows this run. */
    public Object execution() {
        return execution;
    }

    public FencingToken token() {
        return claim.token();
    }

    public CommitFence newFence() {
        claim.throwIfCancelled();
        return fences.newFence(token(), Optional.of(claim));
    }

    public boolean refusesWrites(Connection connection, boolean mayBeReadOnly) throws SQLException {
        return fences.dialect().refusesWrites(connection, mayBeReadOnly);
    }

    public void end() {
        hasEnded = true;
    }

    public void requireRunning() {
        if (hasEnded) {
            throw new IllegalStateException("The run of " + token() + " has ended, so this write cannot be"
                    + " fenced. Let the job commit its transactions and wait for its tasks before it returns.");
        }
    }

    /** Whether the connection leads to the database of the job's table, so that it can check the claim. */
    public boolean isCheckableOn(Connection connection) throws SQLException {
        Optional<Route> claimedAt = ClaimState.of(token()).route();
        return claimedAt.isEmpty()
                || claimedAt.get().isReachedBy(connection, fences.epochs().jobs());
    }

    /**
     * Whether a transaction must lock the job's row before it reads anything, because a renewal after its snapshot
     * would fail its claim check.
     */
    public boolean mustLockFirst(Connection connection, ConnectionSettings settings) throws SQLException {
        if (!Sessions.of(fences.dialect()).mayFailOnChangedRows() || !isCheckableOn(connection)) {
            return false;
        }
        if (!settings.mayHaveOwnIsolation() && poolIsolation.isEmpty()) {
            poolIsolation = OptionalInt.of(connection.getTransactionIsolation());
        }
        int level = settings.mayHaveOwnIsolation() ? settings.isolation(connection) : poolIsolation.getAsInt();
        return level > Connection.TRANSACTION_READ_COMMITTED;
    }
}
