package dev.fencing.runtime.internal.standby;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.LastRun;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One repeated call of a job, from the watch to the claim. The call may wait in a scheduler's queue, and the job's
 * aspects may make it several times or for other names, so each claim reads its row again. Thread-safe.
 */
public final class Resumption {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    private record OwnClaim(long epoch, int attempt) {}

    private final JobId name;
    private final Optional<MissedCall> missed;
    private final Map<JobId, OwnClaim> claims = new ConcurrentHashMap<>();
    private volatile boolean hasReachedName;
    private volatile boolean hasEnded;

    /** When the original call was made. It is known once this one has claimed the name. */
    private volatile Optional<MissedCall> start = Optional.empty();

    Resumption(JobId name, Optional<MissedCall> missed) {
        this.name = name;
        this.missed = missed;
    }

    /** Records that the call has returned or thrown. */
    public void end() {
        hasEnded = true;
    }

    /** Makes the call where the application has no scheduler for it. */
    public void runOnNewThread(Callable<?> call) {
        Runnable task = () -> {
            try {
                call.call();
            } catch (Exception e) {
                LOGGER.log(Level.ERROR, "The standby run of the job " + name.printable() + " failed.", e);
            } finally {
                end();
            }
        };
        Thread thread = new Thread(null, task, "fencing-standby", 0, false);
        thread.setDaemon(true);
        thread.start();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** False if an aspect has stopped the call, the call has got another name, or the database has failed. */
    boolean hasReachedName() {
        return hasReachedName;
    }

    Optional<Lease> acquire(NameClaimer names, ClaimRequest request, Duration lease, Duration maxAge)
            throws SQLException {
        JobId wanted = request.job().orElseThrow();
        LastRun run = names.lastRun(wanted);
        OwnClaim own = claims.get(wanted);
        Optional<Lease> claim = Optional.empty();
        if (own != null && own.epoch() == run.epoch()) {
            // An aspect repeats the call, as @Retryable does. That belongs to the same attempt.
            claim = claim(
                    names, run.isUnfinished() ? request.resuming(run, own.attempt()) : request, lease, own.attempt());
        } else if (wanted.equals(name)
                && missed.filter(call -> call.isOwed(run)).isPresent()) {
            claim = claim(names, missed.orElseThrow().backdate(request), lease, 1);
            claim.ifPresent(late ->
                    LOGGER.log(Level.INFO, "Running " + late.token() + ", whose call could not reach the database."));
        } else if (Attempts.isDue(run, lease)
                && (wanted.equals(name) || run.age().compareTo(maxAge) <= 0)) {
            int attempt = run.attempt() + 1;
            claim = claim(names, request.resuming(run, attempt), lease, attempt);
            claim.ifPresent(next -> LOGGER.log(
                    Level.INFO,
                    "Running " + next.token() + " as attempt " + attempt + " of " + Attempts.MAX + ", because "
                            + run.printableWorker() + " did not finish it."));
        } else if (!wanted.equals(name)
                && start.isPresent()
                && (!run.isUnfinished() || run.age().compareTo(maxAge) > 0)) {
            // An aspect goes on to the next tenant, which the interrupted call has not reached.
            claim = claim(names, start.get().backdate(request), lease, 1);
        }
        if (wanted.equals(name)) {
            if (claim.isPresent() && !hasReachedName) {
                start = Optional.of(
                        missed.orElse(new MissedCall(Deadline.after(run.age().negated()), OptionalLong.empty())));
            }
            hasReachedName = true;
        }
        return claim;
    }

    private Optional<Lease> claim(NameClaimer names, ClaimRequest request, Duration lease, int attempt)
            throws SQLException {
        Optional<Lease> claim = names.acquireAgain(request, lease).claim();
        claim.ifPresent(made ->
                claims.put(made.token().jobId(), new OwnClaim(made.token().epoch(), attempt)));
        return claim;
    }
}
