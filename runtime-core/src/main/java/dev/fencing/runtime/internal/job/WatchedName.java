package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.job.Recovery.Decision;
import dev.fencing.runtime.internal.store.LeaseRow;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Carries out the decisions of {@link Recovery} for one name, and keeps its latest call that did not run. */
final class WatchedName {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    private final JobId name;
    private final NameClaimer names;
    private final AtomicReference<@Nullable Standby> call = new AtomicReference<>();
    private volatile long ownEpoch = -1;

    // The following fields belong to the thread that looks.
    private @Nullable Resumption resumption;
    private Deadline resumedAt = Deadline.after(Duration.ZERO);
    private int resumptionsInVain;
    private long expiredEpoch = -1;
    private long reportedEpoch = -1;

    WatchedName(JobId name, NameClaimer names) {
        this.name = name;
        this.names = names;
    }

    void remember(Standby latest) {
        call.set(latest);
    }

    void claimedHere(long epoch) {
        ownEpoch = epoch;
    }

    /** Returns the call that stands by, after dropping one whose time is over. */
    Optional<Standby> call() {
        Standby current = call.get();
        if (current != null && current.openCall().isEmpty() && call.compareAndSet(current, null)) {
            abandon(current, "the maximum wait is over");
            return Optional.empty();
        }
        return Optional.ofNullable(current);
    }

    /** The other instances watch the row of a scheduled job, but that shows nothing of a missed call. */
    void stop() {
        Standby current = call.getAndSet(null);
        if (current != null && (current.timer().state() == Timer.State.ABSENT || isMissed(current))) {
            abandon(current, "this instance is shutting down");
        }
    }

    /**
     * Acts on the row, and returns whether its run is still open.
     *
     * @param before the call as it was before the row was read; a later one has seen a newer row
     * @param declared the job of this instance that is to resume or report the run
     */
    boolean examine(LeaseRow row, Optional<Standby> before, Optional<Standby> declared) {
        // After a stall of the server, a healthy holder needs a moment to renew. It gets until the next look.
        boolean mayRenew = row.state() == LeaseRow.State.EXPIRED && expiredEpoch != row.epoch();
        expiredEpoch = row.state() == LeaseRow.State.EXPIRED ? row.epoch() : -1;
        if (mayRenew) {
            return true;
        }
        Optional<Standby> skipped = before.map(seen -> seen.with(seen.call().map(made -> made.after(row))));
        boolean isOwed = skipped.filter(late -> late.isOwed(row)).isPresent();
        // A run that another method of this instance has begun is that method's to resume.
        Optional<Standby> job = declared.filter(own -> !isOwed && isRunOfAnother(row, own, skipped))
                .or(() -> skipped)
                .or(() -> declared);
        Decision decision = isOwed
                ? Decision.RESUME
                : job.map(own -> own.decide(row, row.epoch() == ownEpoch)).orElse(Decision.NOTHING);
        boolean isOpen = decision == Decision.WAIT || decision == Decision.RESUME;
        before.ifPresent(seen -> call.compareAndSet(seen, isOpen ? skipped.orElseThrow() : null));
        if (decision == Decision.RESUME) {
            resume(job.orElseThrow());
        } else if (decision == Decision.NOTHING && resumption != null && resumption.hasEnded()) {
            resumption = null;
        } else if (!isOpen && decision != Decision.NOTHING) {
            report(row, job.orElseThrow().spec(), decision);
        }
        return isOpen;
    }

    private static boolean isRunOfAnother(LeaseRow row, Standby own, Optional<Standby> skipped) {
        return row.worker().isBegunBy(own.spec().owner())
                && skipped.filter(
                                other -> other.spec().owner().equals(own.spec().owner()))
                        .isEmpty()
                && own.timer().state() == Timer.State.ACTIVE;
    }

    private void resume(Standby job) {
        Resumption last = resumption;
        if (last == null || last.hasReachedName()) {
            resumptionsInVain = 0;
        }
        if (last != null && (!last.hasEnded() || !mayFollow(last, job.spec().lease()))) {
            return;
        }
        Resumption next = new Resumption(name, job);
        resumption = next;
        resumedAt = Deadline.after(Duration.ZERO);
        try {
            job.timer().callAgain(next);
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
        if (resumedAt.remaining().negated().compareTo(Recovery.pauseAfter(resumptionsInVain + 2, lease)) < 0) {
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

    /**
     * One instance reports for all. The row of another application is left as it is, so that its own log has it too.
     */
    private void report(LeaseRow row, JobSpec job, Decision decision) {
        if (reportedEpoch == row.epoch() || row.worker().isReported()) {
            return;
        }
        reportedEpoch = row.epoch();
        boolean isForeign = row.worker().isForeignTo(job.owner());
        if (!isForeign && !names.markReported(name, row)) {
            return;
        }
        String worker = row.worker().printableName();
        if (decision == Decision.NOT_ITS_RUN && !row.hasEnd() && !row.isLost()) {
            LOGGER.log(
                    Level.WARNING,
                    "A run of " + worker + " under the name " + name.printable() + " has not succeeded. It did not ask"
                            + " to be resumed, so no job is started for it.");
            return;
        }
        String reason = switch (decision) {
            case OUT_OF_ATTEMPTS -> "none of its " + row.worker().attempt() + " attempts has succeeded";
            case TOO_OLD -> "it began longer ago than the job's maxWait";
            case THREW -> "it has failed, and is resumed only after a crash";
            case NOT_SCHEDULED ->
                "no instance has resumed it, and this one does not schedule the job with @Scheduled on its method. One that does can still resume it";
            case NOT_ITS_RUN ->
                isForeign
                        ? "another application has begun it, and has not resumed it so far"
                        : "its row does not show that a job of this instance began it, and no other instance has"
                                + " resumed it so far";
            case NOTHING, WAIT, RESUME -> throw new IllegalArgumentException(decision.name());
        };
        LOGGER.log(
                Level.ERROR,
                "Giving up the unfinished run of the job " + name.printable() + ", because " + reason
                        + ". The last worker was " + worker + ". The work stays undone until the job runs again.");
        count(job);
    }

    private void count(JobSpec job) {
        names.listener().gaveUp(job.declaredName().orElse(name.toString()));
    }

    private static boolean isMissed(Standby job) {
        return job.call().orElseThrow().isMissed();
    }

    private void abandon(Standby dropped, String reason) {
        if (isMissed(dropped)) {
            LOGGER.log(
                    Level.ERROR,
                    "Giving up the call of the job " + name.printable() + " that could not reach the database, because "
                            + reason + ". Check whether another instance has run the job.");
            count(dropped.spec());
        } else {
            LOGGER.log(
                    Level.WARNING,
                    "Not standing by for the job " + name.printable() + " any longer, because " + reason
                            + ". Its run has not finished.");
        }
    }
}
