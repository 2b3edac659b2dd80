package dev.fencing.runtime.internal.standby;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.store.LastRun;
import dev.fencing.runtime.internal.store.NameRows;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A name that this instance stands by for: because it has the job, or because one of its calls did not run. */
final class WatchedName {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    /** The latest call that did not run. It is not repeated after the deadline. */
    record Call(Origin.Caller caller, Duration lease, Deadline end, Optional<MissedCall> missed) {

        Call with(Optional<MissedCall> stillMissed) {
            return new Call(caller, lease, end, stillMissed);
        }
    }

    /** @param maxAge how long after its start a run is still resumed */
    record Job(Origin.Schedule schedule, Duration lease, Duration maxAge) {}

    private final JobId name;
    private final AtomicReference<@Nullable Call> call = new AtomicReference<>();
    private volatile @Nullable Job job;

    /** Whether the name is one of many that the job has, and so is watched only until its run has finished. */
    private volatile boolean isTemporary;

    private volatile long ownEpoch = -1;

    // The following fields belong to the thread that looks.
    private @Nullable Resumption resumption;
    private Deadline resumedAt = Deadline.after(Duration.ZERO);
    private int resumptionsInVain;
    private long expiredEpoch = -1;
    private long reportedEpoch = -1;

    WatchedName(JobId name) {
        this.name = name;
    }

    void declare(Job declared) {
        job = declared;
    }

    void found(Job owner) {
        if (job == null) {
            isTemporary = true;
            job = owner;
        }
    }

    void remember(Call latest) {
        call.set(latest);
    }

    void claimedHere(long epoch) {
        ownEpoch = epoch;
    }

    /** Returns the call that stands by, after dropping one whose time is over. */
    Optional<Call> call() {
        Call current = call.get();
        if (current != null && current.end().hasPassed() && call.compareAndSet(current, null)) {
            abandon(current, "the maximum wait is over");
            return Optional.empty();
        }
        return Optional.ofNullable(current);
    }

    boolean isNeeded() {
        return job != null || call.get() != null;
    }

    void stop() {
        Call current = call.getAndSet(null);
        // The other instances watch the row of a declared job, but that shows nothing of a missed call.
        if (current != null && (job == null || current.missed().isPresent())) {
            abandon(current, "this instance is shutting down");
        }
    }

    /**
     * Acts on the row.
     *
     * @param before the call as it was before the row was read; a later one has seen a newer row
     */
    void examine(LastRun run, Optional<Call> before) {
        Job owner = job;
        boolean isGoingOn = run.isUnfinished() || run.state() == NameRows.State.HELD;
        if (isTemporary && owner != null && (!isGoingOn || run.sinceEnd().compareTo(owner.maxAge()) > 0)) {
            job = null;
        }
        // After a stall of the server, a healthy holder needs a moment to renew. It gets until the next look.
        boolean mayRenew = run.state() == NameRows.State.EXPIRED && expiredEpoch != run.epoch();
        expiredEpoch = run.state() == NameRows.State.EXPIRED ? run.epoch() : -1;
        if (mayRenew) {
            return;
        }
        Optional<MissedCall> missed = before.flatMap(Call::missed)
                .filter(owed -> owed.isOwed(run))
                .map(owed -> new MissedCall(owed.time(), OptionalLong.of(run.epoch())));
        boolean isOpen = missed.isPresent()
                || run.state() == NameRows.State.HELD
                || (run.isUnfinished() && run.attempt() < Attempts.MAX);
        before.ifPresent(seen -> call.compareAndSet(seen, isOpen ? seen.with(missed) : null));
        if (missed.isPresent()) {
            resume(before.orElseThrow().caller(), before.orElseThrow().lease(), missed);
        } else if (run.isUnfinished()) {
            finish(run, before);
        } else if (!isOpen && resumption != null && resumption.hasEnded()) {
            resumption = null;
        }
    }

    private void finish(LastRun run, Optional<Call> skipped) {
        Job declared = job;
        Optional<Origin.Caller> scheduled =
                declared == null ? Optional.empty() : declared.schedule().callerOf(run.worker());
        if (run.attempt() >= Attempts.MAX) {
            giveUp(run, "none of its " + run.attempt() + " attempts has succeeded");
        } else if (declared != null && scheduled.isPresent() && run.age().compareTo(declared.maxAge()) <= 0) {
            resumeIfDue(run, scheduled.get(), declared.lease());
        } else if (skipped.isPresent()) {
            resumeIfDue(run, skipped.get().caller(), skipped.get().lease());
        } else if (scheduled.isPresent()) {
            giveUp(run, "it began longer ago than the job's maxWait");
        } else if (declared != null && isLeftAlone(run, declared.lease())) {
            giveUp(run, "its lease has expired, no instance has resumed it, and this one does not schedule the job");
        }
    }

    /** A run that has thrown is not reported here, because its caller has got the exception. */
    private static boolean isLeftAlone(LastRun run, Duration lease) {
        Duration patience = Attempts.pauseAfter(run.attempt(), lease).plus(Attempts.pauseAfter(2, lease));
        return run.state() == NameRows.State.EXPIRED && run.sinceEnd().compareTo(patience) > 0;
    }

    private void resumeIfDue(LastRun run, Origin.Caller caller, Duration lease) {
        // The fault may lie with this instance, so the others go first. An aspect may also be about to retry the call.
        boolean yields = run.epoch() == ownEpoch
                && run.sinceEnd()
                                .compareTo(Attempts.pauseAfter(run.attempt(), lease)
                                        .plus(Attempts.unit(lease)))
                        < 0;
        if (Attempts.isDue(run, lease) && !yields) {
            resume(caller, lease, Optional.empty());
        }
    }

    private void resume(Origin.Caller caller, Duration lease, Optional<MissedCall> missed) {
        Resumption last = resumption;
        if (last == null || last.hasReachedName()) {
            resumptionsInVain = 0;
        }
        if (last != null && (!last.hasEnded() || !mayFollow(last, lease))) {
            return;
        }
        Resumption next = new Resumption(name, missed);
        resumption = next;
        resumedAt = Deadline.after(Duration.ZERO);
        try {
            caller.callAgain(next);
        } catch (RuntimeException e) {
            next.end();
            LOGGER.log(Level.WARNING, "The job " + name.printable() + " could not be called again.", e);
        }
    }

    /** The row does not count a call that stops before the claim, so such calls are spaced here. */
    private boolean mayFollow(Resumption last, Duration lease) {
        if (last.hasReachedName()) {
            return true;
        }
        if (resumedAt.remaining().negated().compareTo(Attempts.pauseAfter(resumptionsInVain + 2, lease)) < 0) {
            return false;
        }
        if (resumptionsInVain++ == 0) {
            LOGGER.log(
                    Level.WARNING,
                    "The job " + name.printable() + " is unfinished, and calling it again did not reach its lease."
                            + " An aspect or another lock may stop the call, or its name may depend on the caller's"
                            + " thread. Fencing keeps trying until the maximum wait is over.");
        }
        return true;
    }

    private void giveUp(LastRun run, String reason) {
        if (reportedEpoch != run.epoch()) {
            reportedEpoch = run.epoch();
            LOGGER.log(
                    Level.ERROR,
                    "Giving up the unfinished run of the job " + name.printable() + ", because " + reason
                            + ". The last worker was " + run.printableWorker()
                            + ". The work stays undone until the job is called again.");
        }
    }

    private void abandon(Call dropped, String reason) {
        if (dropped.missed().isPresent()) {
            LOGGER.log(
                    Level.ERROR,
                    "Giving up the call of the job " + name.printable() + " that could not reach the database, because "
                            + reason + ". Check whether another instance has run the job.");
        } else {
            LOGGER.log(
                    Level.WARNING,
                    "Not standing by for the job " + name.printable() + " any longer, because " + reason
                            + ". Its run has not finished.");
        }
    }
}
