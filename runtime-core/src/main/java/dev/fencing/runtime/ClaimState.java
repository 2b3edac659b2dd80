package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What this process knows about a claim: its lease, its open fenced transactions, and whether it has been completed,
 * failed or released. The token holds this object, so an execution also sees an acknowledgement that its handler sent
 * directly through an {@link Arbiter}. Fencing never depends on this state; the database decides.
 */
final class ClaimState {

    /** The progress of the acknowledgement that ends the claim: a completion, failure, retry or release. */
    sealed interface Phase {}

    enum Step implements Phase {
        RUNNING,
        /**
         * The acknowledgement has been sent but not answered. If a renewal is refused now, the acknowledgement may be
         * the reason, so that does not mean that the claim is lost.
         */
        ENDING,
        ENDED
    }

    /**
     * The acknowledgement was accepted in the caller's transaction, which may still roll back.
     *
     * @param isFinal true for a completion or failure, false for a retry or release
     */
    record Uncommitted(Connection connection, boolean isFinal) implements Phase {}

    private final List<RestrictedConnection> openTransactions = new CopyOnWriteArrayList<>();
    private final AtomicInteger markedTransactions = new AtomicInteger();
    private final Map<ClaimLock, Thread> rowLockers = new ConcurrentHashMap<>();
    private volatile Phase phase = Step.RUNNING;
    private volatile Optional<Duration> blockedRenewal = Optional.empty();
    private volatile Duration lease = Duration.ZERO;
    private volatile Deadline expiry = Deadline.after(Duration.ZERO);
    private volatile boolean isNamedLease;
    private volatile Duration minInterval = Duration.ZERO;
    private volatile Optional<Route> route = Optional.empty();
    private final AtomicInteger snapshotTransactions = new AtomicInteger();

    /** Records the length and the end of the lease, after a claim or a renewal. */
    void leased(Duration length, Deadline end) {
        lease = length;
        expiry = end;
    }

    Duration lease() {
        return lease;
    }

    /** Whether the lease has expired by the local clock. It never expires later there than in the database. */
    boolean mayHaveExpired() {
        return expiry.hasPassed();
    }

    /** Whether this is a claim on a named lease, which can be claimed again after it was completed. */
    boolean isNamedLease() {
        return isNamedLease;
    }

    /** How long after the claim its completion keeps the name taken. */
    Duration minInterval() {
        return minInterval;
    }

    void markAsNamedLease(Duration interval) {
        minInterval = interval;
        isNamedLease = true;
    }

    /** The database and schema in which the job was claimed. Its renewals must go there too. */
    Optional<Route> route() {
        return route;
    }

    void route(Route claimedAt) {
        route = Optional.of(claimedAt);
    }

    /**
     * Counts the open fenced transactions that run above READ COMMITTED and would get a serialization failure if a
     * renewal changed the job's row.
     */
    AtomicInteger snapshotTransactions() {
        return snapshotTransactions;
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

    /** Counts a transaction that marks its session, and returns the step to run when it has ended. */
    Runnable trackMarked() {
        markedTransactions.incrementAndGet();
        return markedTransactions::decrementAndGet;
    }

    boolean hasOpenTransaction() {
        return markedTransactions.get() > 0 || !openTransactions.isEmpty();
    }

    /** The open transactions that have locked the job's row, each with its thread. */
    Map<ClaimLock, Thread> rowLockers() {
        return rowLockers;
    }

    void closed(RestrictedConnection transaction) {
        openTransactions.remove(transaction);
    }

    /**
     * Throws if ending the job would make an open fenced transaction fail its claim check: its writes would roll back,
     * and the job might never run again.
     *
     * @param connection the connection on which the job is to be ended; empty if the runtime borrows one itself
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

    /** Call before an acknowledgement is sent on a connection that the runtime borrows itself. */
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

    synchronized void recordAnswer(Acknowledgement answer, Phase ifAccepted) {
        if (answer.isAccepted()) {
            phase = ifAccepted;
        } else {
            notEnded();
        }
    }

    /** Records that the acknowledgement had no effect. From now on, a refused renewal means that the claim is lost. */
    synchronized void notEnded() {
        if (phase == Step.ENDING) {
            phase = Step.RUNNING;
        }
    }

    /** Returns the length of the lease if the last renewal failed because the job's row was locked; otherwise empty. */
    Optional<Duration> blockedRenewal() {
        return blockedRenewal;
    }

    void blockedRenewal(Optional<Duration> lease) {
        blockedRenewal = lease;
    }
}
