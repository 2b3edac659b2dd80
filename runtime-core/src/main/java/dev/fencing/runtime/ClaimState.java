package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What this process has done to end a claim. It travels with the token, so an execution also learns of an
 * acknowledgement that its handler made through an {@link Arbiter}. The fence never depends on it.
 */
final class ClaimState {

    /** How far the acknowledgement (complete, fail, retry or release) has got. */
    sealed interface Phase {}

    enum Step implements Phase {
        RUNNING,
        /** Sent, with no answer so far. A refused renewal may be its effect. */
        ENDING,
        ENDED
    }

    /**
     * Accepted in a transaction of the caller's, which may still roll back.
     *
     * @param isFinal whether the job cannot be claimed again once that commits
     */
    record Uncommitted(Connection connection, boolean isFinal) implements Phase {}

    private final List<RestrictedConnection> openTransactions = new CopyOnWriteArrayList<>();
    private volatile Phase phase = Step.RUNNING;
    private volatile Optional<Duration> blockedRenewal = Optional.empty();
    private volatile Duration lease = Duration.ZERO;
    private volatile Deadline expiry = Deadline.after(Duration.ZERO);
    private volatile boolean isNamedLease;
    private volatile Optional<Route> route = Optional.empty();
    private final AtomicInteger snapshots = new AtomicInteger();

    /** Call after a claim or a renewal. */
    void leased(Duration length, Deadline end) {
        lease = length;
        expiry = end;
    }

    Duration lease() {
        return lease;
    }

    /** By the local clock, on which a lease ends no later than in the database. */
    boolean mayHaveExpired() {
        return expiry.hasPassed();
    }

    /** Whether the job can be claimed again after it was completed. */
    boolean isNamedLease() {
        return isNamedLease;
    }

    void markAsNamedLease() {
        isNamedLease = true;
    }

    /** Where the claim was made. */
    Optional<Route> route() {
        return route;
    }

    void route(Route claimedAt) {
        route = Optional.of(claimedAt);
    }

    /** Counts the open fenced transactions that would fail if the job's row changed. */
    AtomicInteger snapshots() {
        return snapshots;
    }

    Phase phase() {
        return phase;
    }

    void set(Phase next) {
        phase = next;
    }

    boolean isAcknowledged() {
        Phase current = phase;
        return current != Step.RUNNING && current != Step.ENDING;
    }

    void opened(RestrictedConnection transaction) {
        openTransactions.add(transaction);
    }

    boolean hasOpenTransaction() {
        return !openTransactions.isEmpty();
    }

    void closed(RestrictedConnection transaction) {
        openTransactions.remove(transaction);
    }

    /**
     * Throws if ending the job would make an open fenced transaction fail its claim check: its writes would roll back,
     * and the job might never run again.
     *
     * @param connection where the job is to be ended; empty for a connection of the runtime's own
     */
    void requireNoOtherTransaction(Optional<Connection> connection) throws SQLException {
        for (RestrictedConnection transaction : openTransactions) {
            if (connection.isEmpty() || !transaction.isReachedBy(connection.get())) {
                throw new IllegalStateException("The job cannot end outside its open fenced transaction, whose writes"
                        + " would be lost. Call tx.completeOnCommit() on the outermost transaction, pass its"
                        + " tx.connection() to this call, or end the job after the transaction.");
            }
        }
    }

    /** Call before an acknowledgement is sent on a connection of the runtime's own. */
    void sending() throws SQLException {
        requireNoOtherTransaction(Optional.empty());
        markEnding();
    }

    /** Call before an acknowledgement is sent on this connection. */
    void sending(Connection connection) throws SQLException {
        requireNoOtherTransaction(Optional.of(connection));
        markEnding();
    }

    private synchronized void markEnding() {
        if (phase == Step.RUNNING) {
            phase = Step.ENDING;
        }
    }

    synchronized void answered(Acknowledgement answer, Phase ifAccepted) {
        if (answer.isAccepted()) {
            phase = ifAccepted;
        } else {
            notEnded();
        }
    }

    /** The acknowledgement had no effect, so a refused renewal again means that the claim is lost. */
    synchronized void notEnded() {
        if (phase == Step.ENDING) {
            phase = Step.RUNNING;
        }
    }

    /** The length of the lease, if its last renewal found the job's row locked. */
    Optional<Duration> blockedRenewal() {
        return blockedRenewal;
    }

    void blockedRenewal(Optional<Duration> lease) {
        blockedRenewal = lease;
    }
}
