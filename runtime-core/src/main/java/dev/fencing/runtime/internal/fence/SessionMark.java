package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The unchecked mark of one job on one session. Thread-safe.
 *
 * <p>A successor ends such a session and waits until it is gone. An operator who resets the epoch does neither. The
 * holder therefore watches its claim too, and ends the session itself if the claim is lost.
 */
final class SessionMark implements JobSessions.Mark {
    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.FencingDataSource");
    private static final Duration WATCH_INTERVAL = Duration.ofMillis(300);

    private final RunningJob job;
    private final KeptClaim kept;
    private final Sessions.Unchecked mark;
    private final Runnable leave;
    private final Runnable untrack;

    /** Keeps the session from being ended after its mark was removed and its connection has returned to the pool. */
    private final Lock lock = new ReentrantLock();

    private volatile boolean isGone;

    /** @param leave runs when the thread that set the mark stops working for the job */
    SessionMark(RunningJob job, Sessions.Unchecked mark, Runnable leave) {
        this.job = job;
        this.kept = job.claim().execution().orElseThrow();
        this.mark = mark;
        this.leave = leave;
        this.untrack = job.claim().state().trackMarked();
    }

    void start() {
        job.sessions().add(this);
        kept.later(WATCH_INTERVAL, this::watch);
    }

    RunningJob job() {
        return job;
    }

    @Override
    public void leave() {
        leave.run();
    }

    /** Removes the mark and withdraws the epoch. If it throws, call {@link #awaitEnd}. */
    void remove() throws SQLException {
        lock.lock();
        try {
            mark.removal().close();
            forget();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the session from another connection, since the server may go on with a call after its client has gone. If
     * that fails, the execution is cancelled. Its job is then not released, and the takeover ends the session.
     */
    @Override
    public void endSession() {
        end(Optional.of("the job has ended without waiting for it"));
    }

    /** As {@link #endSession}, for a session whose connection was discarded. It usually ends by itself. */
    void awaitEnd() {
        end(Optional.empty());
    }

    private void end(Optional<String> reason) {
        lock.lock();
        try {
            if (!isGone && !tryToEnd(reason)) {
                job.claim().state().leftStraySession();
                kept.cancellation()
                        .cancel(InternalAccess.leaseLapsed(
                                job.token(), "its session " + mark.session() + " may still commit, and was not ended"));
            }
            forget();
        } finally {
            lock.unlock();
        }
    }

    private boolean tryToEnd(Optional<String> reason) {
        HeldClaim claim = job.claim();
        try {
            return kept.onOtherConnection(
                    claim.state().lease(),
                    other -> claim.takeover().sessions().endOwn(other, claim.mark(), mark.session(), reason));
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.WARNING, "Database session " + mark.session() + " could not be ended.", e);
            return false;
        }
    }

    private void forget() {
        if (!isGone) {
            isGone = true;
            untrack.run();
            job.sessions().remove(this);
        }
    }

    private void watch() {
        if (isGone) {
            return;
        }
        HeldClaim claim = job.claim();
        try {
            Acknowledgement state = kept.onOtherConnection(
                    claim.state().lease(), other -> claim.statements().read(other, job.token()));
            if (!state.isAccepted() && claim.isRunning() && !isGone) {
                end(Optional.of("its claim is lost"));
                kept.cancellation()
                        .cancel(InternalAccess.fencedOut(claim.acknowledger().report(state)));
                return;
            }
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "The claim of a marked session could not be read.", e);
        }
        kept.later(WATCH_INTERVAL, this::watch);
    }
}
