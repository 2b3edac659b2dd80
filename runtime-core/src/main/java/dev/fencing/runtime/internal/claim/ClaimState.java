package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.RestrictedConnection;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.jdbc.TableHome;
import dev.fencing.runtime.internal.store.ClaimRequest;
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
 * failed or released. There is one for each claim, so an execution also sees an acknowledgement that its handler sent
 * directly through any arbiter. Whether the claim is current is decided by the database alone. Its {@link #route} and
 * {@link #home} decide which connections are fenced, and in which table they check the claim.
 */
public final class ClaimState {

    /** The progress of the acknowledgement that ends the claim: a completion, failure, retry or release. */
    public sealed interface Phase {}

    public enum Step implements Phase {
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
    public record Uncommitted(Connection connection, boolean isFinal) implements Phase {}

    private static final WeakIdentityMap<FencingToken, ClaimState> OF_TOKEN = new WeakIdentityMap<>();

    private final List<RestrictedConnection> openTransactions = new CopyOnWriteArrayList<>();
    private final AtomicInteger markedTransactions = new AtomicInteger();
    private final Map<Object, Thread> rowLockers = new ConcurrentHashMap<>();
    private volatile Phase phase = Step.RUNNING;
    private volatile Optional<Duration> blockedRenewal = Optional.empty();
    private volatile Duration lease = Duration.ZERO;
    private volatile Deadline expiry = Deadline.after(Duration.ZERO);
    private volatile boolean isNamedLease;
    private volatile boolean isCompletion;
    private volatile boolean hasStraySession;
    private volatile boolean recordsEnd;
    private volatile Duration minInterval = Duration.ZERO;
    private volatile Optional<Route> route = Optional.empty();
    private volatile Optional<TableHome> home = Optional.empty();
    private final RenewalGate gate = new RenewalGate();
    private final AtomicInteger snapshotTransactions = new AtomicInteger();

    private ClaimState() {}

    /**
     * Returns the state of the claim that issued this token. Tokens are compared by identity, since only a claim
     * creates one, and an equal token can be issued again after a table was emptied.
     */
    public static ClaimState of(FencingToken token) {
        return OF_TOKEN.computeIfAbsent(token, ClaimState::new);
    }

    /** Records the length and the end of the lease, after a claim or a renewal. */
    public synchronized void leased(Duration length, Deadline end) {
        lease = length;
        expiry = end;
    }

    /** As {@link #leased}, for renewals that may be answered out of order. */
    public synchronized void extended(Duration length, Deadline end) {
        leased(length, expiry.orLater(end));
    }

    /** The end of the lease by the local clock. It is never later than in the database. */
    public Deadline expiry() {
        return expiry;
    }

    public Duration lease() {
        return lease;
    }

    /** Whether the lease has expired by the local clock. */
    public boolean mayHaveExpired() {
        return expiry.hasPassed();
    }

    /** Whether this is a claim on a named lease, which can be claimed again after it was completed. */
    public boolean isNamedLease() {
        return isNamedLease;
    }

    /** How long after the claim its completion keeps the name taken. */
    public Duration minInterval() {
        return minInterval;
    }

    /** Whether a release or failure leaves its time in the row. */
    boolean recordsEnd() {
        return recordsEnd;
    }

    public void markAsNamedLease(ClaimRequest.NameTerms terms) {
        minInterval = terms.minInterval();
        recordsEnd = terms.recordsEnd();
        isNamedLease = true;
    }

    /** The database and schema in which the job was claimed. Its renewals must go there too. */
    public Optional<Route> route() {
        return route;
    }

    public Optional<TableHome> home() {
        return home;
    }

    void claimedAt(Route database, TableHome table) {
        route = Optional.of(database);
        home = Optional.of(table);
    }

    public RenewalGate gate() {
        return gate;
    }

    /**
     * Counts the open fenced transactions that run above READ COMMITTED and would get a serialization failure if a
     * renewal changed the job's row.
     */
    public AtomicInteger snapshotTransactions() {
        return snapshotTransactions;
    }

    /** Whether the last acknowledgement that was sent is a completion. */
    public boolean isCompletion() {
        return isCompletion;
    }

    void isCompletion(boolean value) {
        isCompletion = value;
    }

    public Phase phase() {
        return phase;
    }

    public void set(Phase next) {
        phase = next;
    }

    public boolean isAcknowledged() {
        Phase current = phase;
        return current != Step.RUNNING && current != Step.ENDING;
    }

    public void opened(RestrictedConnection transaction) {
        openTransactions.add(transaction);
    }

    /** Counts a transaction that marks its session, and returns the step to run when it has ended. */
    public Runnable trackMarked() {
        markedTransactions.incrementAndGet();
        return markedTransactions::decrementAndGet;
    }

    public boolean hasOpenTransaction() {
        return markedTransactions.get() > 0 || !openTransactions.isEmpty();
    }

    /**
     * Records that a session may still commit without a claim check, and could not be ended. The claim must then expire
     * instead of being ended, because only a takeover looks for such sessions.
     */
    public void leftStraySession() {
        hasStraySession = true;
    }

    /** The open transactions that have locked the job's row, each with its thread. */
    public Map<Object, Thread> rowLockers() {
        return rowLockers;
    }

    public void closed(RestrictedConnection transaction) {
        openTransactions.remove(transaction);
    }

    /**
     * Throws if ending the job would make an open fenced transaction fail its claim check: its writes would roll back,
     * and the job might never run again.
     *
     * @param connection the connection on which the job is to be ended; empty if the runtime borrows one itself
     */
    private void requireNoOtherTransaction(Optional<Connection> connection) throws SQLException {
        if (hasStraySession) {
            throw new IllegalStateException(
                    "The job cannot end while one of its sessions may still commit. Its lease is"
                            + " left to expire, and the takeover ends that session.");
        }
        for (RestrictedConnection transaction : openTransactions) {
            if (connection.isEmpty() || !transaction.isReachedBy(connection.get())) {
                throw new IllegalStateException("The job cannot end outside its open fenced transaction, whose writes"
                        + " would be lost. Call tx.completeOnCommit() on the outermost transaction, pass its"
                        + " tx.connection() to this call, or end the job after the transaction.");
            }
        }
    }

    /** Call before an acknowledgement is sent on a connection that the runtime borrows itself. */
    public void sending() throws SQLException {
        requireNoOtherTransaction(Optional.empty());
        markEnding();
    }

    /** Call before an acknowledgement is sent on this connection. */
    public void sending(Connection connection) throws SQLException {
        requireNoOtherTransaction(Optional.of(connection));
        markEnding();
    }

    private synchronized void markEnding() {
        if (phase == Step.RUNNING) {
            phase = Step.ENDING;
        }
    }

    public synchronized void recordAnswer(Acknowledgement answer, Phase ifAccepted) {
        if (answer.isAccepted()) {
            phase = ifAccepted;
        } else {
            notEnded();
        }
    }

    /** Records that the acknowledgement had no effect. From now on, a refused renewal means that the claim is lost. */
    public synchronized void notEnded() {
        if (phase == Step.ENDING) {
            phase = Step.RUNNING;
        }
    }

    /** Returns the length of the lease if the last renewal failed because the job's row was locked; otherwise empty. */
    public Optional<Duration> blockedRenewal() {
        return blockedRenewal;
    }

    public void blockedRenewal(Optional<Duration> lease) {
        blockedRenewal = lease;
    }
}
