package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.store.JobStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/** Finds out, after a handler has returned, whether the transaction in which it ended its job was rolled back. */
public record CommitCheck(
        DataSource dataSource, JobSchema jobs, JobStatements statements, Lease claim, RenewalConnections connections) {

    /**
     * How long to wait for the job's row to be unlocked if the handler has closed its connection. The server rolls back
     * a moment after a connection is closed, and other workers' claims lock the row briefly too.
     */
    private static final Duration WAIT_IF_CLOSED = Duration.ofMillis(500);

    private static final Duration WAIT_IF_OPEN = Duration.ofMillis(5);

    /**
     * Returns normally if the transaction has committed, or is still open because it surrounds the call of
     * {@code LeaseKeeper.run}.
     *
     * @throws IllegalStateException if it rolled back and the job is still claimed
     * @throws FencedOutException if it rolled back and the claim is lost
     */
    public void verify(ClaimState.Uncommitted acknowledgement) throws SQLException {
        // If the caller's connection is still open, it may be the pool's last one, so use a renewal connection.
        Acknowledgement state = acknowledgement.connection().isClosed()
                ? OwnWork.inOwnStatement(dataSource, connection -> read(connection, WAIT_IF_CLOSED))
                : connections.use(
                        claim.length(),
                        NetworkTimeout.seconds(claim.length()),
                        connection -> read(connection, WAIT_IF_OPEN));
        boolean wasRescued = state instanceof Acknowledgement.NotHeld notHeld
                && !jobs.isEnded(notHeld.status())
                && ClaimState.of(claim.token()).mayHaveExpired();
        // After a release or retry, or any run of a named lease, a newer claim is normal and does not show a rollback.
        if (acknowledgement.isFinal()
                && !ClaimState.of(claim.token()).isNamedLease()
                && (wasRescued || state instanceof Acknowledgement.Superseded)) {
            throw InternalAccess.fencedOut(state);
        }
    }

    private Acknowledgement read(Connection connection, Duration wait) throws SQLException {
        Deadline deadline = Deadline.after(wait);
        for (long pauseMillis = 1; ; pauseMillis *= 2) {
            boolean isLastTry = deadline.hasPassed();
            Acknowledgement state = statements.read(connection, claim.token());
            if (state.isAccepted() && statements.isHeldAndUnlocked(connection, claim.token())) {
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
