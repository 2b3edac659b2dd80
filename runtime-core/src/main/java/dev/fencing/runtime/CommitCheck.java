package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Finds out, after a handler has returned, whether the transaction in which it ended its job was rolled back. */
record CommitCheck(Arbiter arbiter, Claim claim, Renewal renewal, RenewalConnections connections) {

    /**
     * How long to wait for the job's row to be unlocked if the handler has closed its connection. The server rolls back
     * a moment after a connection is closed, and other workers' claims lock the row briefly too.
     */
    private static final Duration WAIT_IF_CLOSED = Duration.ofMillis(500);

    private static final Duration WAIT_IF_OPEN = Duration.ofMillis(5);

    /**
     * Returns normally if the transaction has committed, or is still open because it surrounds the call of
     * {@link LeaseKeeper#run}.
     *
     * @throws IllegalStateException if it rolled back and the job is still claimed
     * @throws FencedOutException if it rolled back and the claim is lost
     */
    void verify(ClaimState.Uncommitted acknowledgement) throws SQLException {
        // If the caller's connection is still open, it may be the pool's last one, so use a renewal connection.
        Acknowledgement state = acknowledgement.connection().isClosed()
                ? Jdbc.inOwnStatement(arbiter.dataSource(), connection -> read(connection, WAIT_IF_CLOSED))
                : connections.use(
                        claim.lease(),
                        NetworkTimeout.seconds(claim.lease()),
                        connection -> read(connection, WAIT_IF_OPEN));
        boolean wasRescued = state instanceof Acknowledgement.NotHeld notHeld
                && !arbiter.jobs().isEnded(notHeld.status())
                && renewal.deadline().hasPassed();
        // After a release or retry, or any run of a named lease, a newer claim is normal and does not show a rollback.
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
