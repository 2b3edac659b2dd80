package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Finds out, after a handler has returned, whether the transaction in which it ended its job was rolled back. */
record CommitCheck(Arbiter arbiter, Claim claim, Renewal renewal, RenewalConnections connections) {

    /** The server rolls back a moment after a connection is closed, and other workers lock rows briefly. */
    private static final Duration WAIT_IF_CLOSED = Duration.ofMillis(500);

    private static final Duration WAIT_IF_OPEN = Duration.ofMillis(5);

    /**
     * Returns if the transaction committed or is still open, as one that surrounds {@link LeaseKeeper#run} is.
     *
     * @throws IllegalStateException if it rolled back and the job is still claimed
     * @throws FencedOutException if it rolled back and the claim is lost
     */
    void verify(ClaimState.Uncommitted acknowledgement) throws SQLException {
        // A caller that still holds its connection may hold the pool's last one.
        Acknowledgement state = acknowledgement.connection().isClosed()
                ? Jdbc.inOwnStatement(arbiter.dataSource(), connection -> read(connection, WAIT_IF_CLOSED))
                : connections.use(
                        claim.lease(),
                        NetworkTimeout.seconds(claim.lease()),
                        connection -> read(connection, WAIT_IF_OPEN));
        boolean wasRescued = state instanceof Acknowledgement.NotHeld notHeld
                && !arbiter.jobs().isEnded(notHeld.status())
                && renewal.deadline().hasPassed();
        // After a committed release, or the end of a named lease, a newer claim is normal.
        if (acknowledgement.isFinal()
                && !claim.token().state().isNamedLease()
                && (wasRescued || state instanceof Acknowledgement.Superseded)) {
            throw FencedOutException.by(state);
        }
    }

    private Acknowledgement read(Connection connection, Duration wait) throws SQLException {
        Deadline deadline = Deadline.after(wait);
        for (long pauseMillis = 1; ; pauseMillis *= 2) {
            boolean isLastTry = deadline.hasPassed();
            Acknowledgement state = arbiter.statements().read(connection, claim.token());
            if (state.isAccepted() && arbiter.statements().isHeldAndUnlocked(connection, claim.token())) {
                throw new IllegalStateException(
                        "The transaction that ended " + claim.token() + " was rolled back, so the"
                                + " job is still claimed. Repeat the transaction, or let its exception leave the handler.");
            }
            if (!state.isAccepted() || isLastTry) {
                return state;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
        }
    }
}
