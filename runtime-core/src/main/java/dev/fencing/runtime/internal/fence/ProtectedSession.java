package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Trait;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Fences the calls whose commits the wrapper cannot see. It gives the session the unchecked mark, checks the claims,
 * and sends the call as it is. The marks stay until the connection is closed or the job ends, so that no statement
 * comes between the call and whatever reads its results. Not thread-safe.
 */
final class ProtectedSession {
    private final Session session;
    private final List<SessionMark> marks = new ArrayList<>();

    /** Another thread may close the connection just as the job ends. */
    private final Lock removal = new ReentrantLock();

    /** On PostgreSQL, a rollback undoes a setting that was made in its transaction. */
    private boolean mayLoseEpoch;

    ProtectedSession(Session session) {
        this.session = session;
    }

    /** The innermost job that has marked the session. */
    Optional<RunningJob> job() {
        return marks.isEmpty()
                ? Optional.empty()
                : Optional.of(marks.get(marks.size() - 1).job());
    }

    /**
     * Marks the session for the job and those that enclose it, and checks their claims. Returns false if a session mark
     * cannot fence the job: on this connection, or because it has ended and its next run will not look for marks.
     */
    boolean protect(RunningJob innermost) throws SQLException {
        innermost.requireRunning();
        afterTransaction();
        if (!innermost.claim().isRunning()) {
            return false;
        }
        boolean isIdle = marks.isEmpty()
                && !session.isInDoubt()
                && !session.settings().isChangedBySql()
                && !session.isInTransaction();
        try {
            for (RunningJob job : innermost.withEnclosing()) {
                if (job.claim().encloses(session)) {
                    job.claim().execution().orElseThrow().throwIfCancelled();
                    if (!mark(job)) {
                        return false;
                    }
                    check(job.claim(), isIdle);
                }
            }
            // If the job has ended meanwhile on another thread, it may not have seen the mark.
            innermost.requireRunning();
            return true;
        } catch (ExecutionCancelledException lost) {
            // The job can no longer send what would end its transaction or unlock its tables.
            discard(lost);
            throw lost;
        } catch (SQLException failure) {
            throwIfLost(innermost, failure);
            throw failure;
        }
    }

    /** Makes a call on the marked session. If a takeover has ended that, throws the loss of the claim. */
    @Nullable
    Object execute(JdbcCall call) throws SQLException {
        try {
            return call.proceed();
        } catch (SQLException failure) {
            throwIfLost(failure);
            throw failure;
        } finally {
            afterTransaction();
        }
    }

    /** Throws the loss of the claim if the failure comes from a takeover that has ended the marked session. */
    void throwIfLost(SQLException failure) {
        job().ifPresent(job -> throwIfLost(job, failure));
    }

    /** Presents the epoch again after a transaction has withdrawn it. PostgreSQL's session setting is not affected. */
    void presentAgain() {
        job().ifPresent(job -> session.reset(() -> {
            if (!session.has(Trait.TRANSACTIONAL_SETTINGS)) {
                present(job);
            }
        }));
    }

    /** Presents the epoch for good once the transaction in which it was presented has ended. */
    void afterTransaction() {
        if (mayLoseEpoch) {
            job().ifPresent(job -> session.reset(() -> {
                if (!session.hasBegun()) {
                    present(job);
                }
            }));
        }
    }

    /** Presents the epoch again if the rollback may have withdrawn it. */
    void afterRollbackToSavepoint() {
        if (mayLoseEpoch) {
            job().ifPresent(job -> session.reset(() -> present(job)));
        }
    }

    /** Removes all marks. No transaction may be open. */
    void release() {
        removal.lock();
        try {
            removeFrom(0);
        } finally {
            removal.unlock();
        }
    }

    /** Removes the marks of jobs that have ended, once their last transaction has. */
    void releaseEnded() {
        for (int i = 0; i < marks.size(); i++) {
            if (marks.get(i).job().hasEnded()) {
                removeFrom(i);
            }
        }
    }

    private boolean mark(RunningJob job) throws SQLException {
        if (marks.stream().anyMatch(mark -> mark.job().token().equals(job.token()))) {
            return true;
        }
        mayLoseEpoch = session.has(Trait.TRANSACTIONAL_SETTINGS) && session.hasBegun();
        Optional<Sessions.Unchecked> taken;
        try {
            taken = session.change(connection ->
                    job.claim().sessions().markSession(connection, job.claim().mark()));
        } catch (SQLException e) {
            // A statement that was cancelled or timed out may have taken some of the locks.
            if (Failures.mayHaveTakenEffect(e) || Failures.isLockTimeout(e)) {
                discard(e);
            }
            throw e;
        }
        taken.ifPresent(unchecked -> {
            SessionMark mark = new SessionMark(job, unchecked, () -> leave(job));
            marks.add(mark);
            mark.start();
        });
        return taken.isPresent();
    }

    /** A session in any other state than idle might read an old snapshot, or be changed by the read. */
    private void check(HeldClaim claim, boolean isIdle) throws SQLException {
        if (!isIdle || !tryOwnSession(claim)) {
            claim.confirmAside();
        }
    }

    private boolean tryOwnSession(HeldClaim claim) throws SQLException {
        try {
            claim.confirm(session.connection());
            return true;
        } catch (SQLException e) {
            if (Failures.mayHaveTakenEffect(e)) {
                throw e;
            }
            return false;
        }
    }

    /** A transaction that is still open keeps the marks, by which its commit is checked. */
    private void leave(RunningJob job) {
        removal.lock();
        try {
            session.reset(() -> {
                for (int i = 0; i < marks.size() && !session.hasBegun(); i++) {
                    if (marks.get(i).job().equals(job)) {
                        removeFrom(i);
                    }
                }
            });
            if (session.isAbandoned()) {
                release();
            }
        } finally {
            removal.unlock();
        }
    }

    private void removeFrom(int first) {
        while (marks.size() > first) {
            SessionMark mark = marks.remove(marks.size() - 1);
            session.reset(() -> session.change(connection -> {
                mark.remove();
                return true;
            }));
            mark.awaitEnd();
        }
        job().ifPresent(job -> session.reset(() -> present(job)));
    }

    private void present(RunningJob job) throws SQLException {
        mayLoseEpoch = session.has(Trait.TRANSACTIONAL_SETTINGS) && session.hasBegun();
        String present = session.dialect().presentEpoch();
        session.change(connection -> {
            Jdbc.execute(connection, present, job.token().epoch());
            return true;
        });
    }

    private void throwIfLost(RunningJob innermost, SQLException failure) {
        try {
            if (!session.mayBeEnded(failure)) {
                return;
            }
            for (RunningJob job : innermost.withEnclosing()) {
                boolean hasMarked = marks.stream().anyMatch(mark -> mark.job().equals(job));
                if (hasMarked || job.equals(innermost)) {
                    job.claim().throwIfLost();
                    job.claim().confirmAside();
                }
            }
        } catch (ExecutionCancelledException lost) {
            lost.addSuppressed(failure);
            discard(lost);
            throw lost;
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }

    private void discard(Exception cause) {
        session.abandon(new SQLException("The session cannot be reset.", cause));
        release();
    }
}
