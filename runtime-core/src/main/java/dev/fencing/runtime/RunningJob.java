package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;

/** An execution whose commits a {@link FencingDataSource} fences, on its own thread and those that it is carried to. */
final class RunningJob {
    private final Execution execution;
    private volatile boolean hasEnded;

    /** The isolation level of a connection whose borrower has not chosen one. Asking for it takes a round trip. */
    private volatile OptionalInt poolIsolation = OptionalInt.empty();

    RunningJob(Execution execution) {
        this.execution = execution;
    }

    Execution execution() {
        return execution;
    }

    void end() {
        hasEnded = true;
    }

    void requireRunning() {
        if (hasEnded) {
            throw new IllegalStateException("The run of " + execution.token() + " has ended, so this write cannot be"
                    + " fenced. Let the job commit its transactions and wait for its tasks before it returns.");
        }
    }

    /** Whether the connection leads to the database of the job's table, so that it can check the claim. */
    boolean isCheckableOn(Connection connection) throws SQLException {
        Optional<Route> claimedAt = execution.token().state().route();
        return claimedAt.isEmpty()
                || claimedAt.get().isReachedBy(connection, execution.arbiter().jobs());
    }

    /**
     * Whether a transaction must lock the job's row before it reads anything, because a renewal after its snapshot
     * would fail its claim check.
     */
    boolean mustLockFirst(Connection connection, ConnectionSettings settings) throws SQLException {
        if (!execution.arbiter().dialect().sessions().mayFailOnChangedRows() || !isCheckableOn(connection)) {
            return false;
        }
        if (!settings.mayHaveOwnIsolation() && poolIsolation.isEmpty()) {
            poolIsolation = OptionalInt.of(connection.getTransactionIsolation());
        }
        int level = settings.mayHaveOwnIsolation() ? settings.isolation(connection) : poolIsolation.getAsInt();
        return level > Connection.TRANSACTION_READ_COMMITTED;
    }
}
