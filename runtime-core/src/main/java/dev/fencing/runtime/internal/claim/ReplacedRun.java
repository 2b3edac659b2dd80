package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * An unfinished run whose row a claim is about to overwrite. Nobody can resume or report that run afterwards.
 *
 * @param next the worker column that the claim asks for
 */
record ReplacedRun(JobId name, LeaseRow row, WorkerColumn next) {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    /** A job that fires often never uses up the attempts of one run, so its starts are also counted across runs. */
    private static final int MAX_STARTS_IN_VAIN = 5;

    /** Returns the worker column that the claim writes. A run that is continued is still that of its first tick. */
    WorkerColumn column() {
        return next.withTick(isSameRun() ? row.worker().tick() : next.tick())
                .withEarlierStarts(startsInVain() < MAX_STARTS_IN_VAIN ? startsInVain() : 0);
    }

    void report(FencingToken claim, boolean isResuming, FencingListener listener) {
        boolean isOwed = row.worker().run().isPresent() && !row.worker().isReported();
        if (isOwed && (!isSameJob() || startsInVain() >= MAX_STARTS_IN_VAIN)) {
            LOGGER.log(
                    Level.ERROR,
                    "Giving up the unfinished run of the job " + name.printable() + ", because "
                            + (isSameJob()
                                    ? "a new run begins. None of the job's last " + startsInVain() + " starts succeeded"
                                    : "other code has taken its name")
                            + ". The last worker was " + row.worker().printableName() + ".");
            listener.gaveUp(name.toString());
        } else if (row.state() == LeaseRow.State.EXPIRED && !isResuming) {
            LOGGER.log(
                    isOwed ? Level.WARNING : Level.INFO,
                    "Running " + claim + ". The run before it did not end, and its lease has expired.");
        }
    }

    private boolean isSameJob() {
        return next.run().filter(run -> row.worker().isBegunBy(run.owner())).isPresent();
    }

    private boolean isSameRun() {
        return isSameJob()
                && row.worker()
                        .run()
                        .map(WorkerColumn.Run::firstStart)
                        .equals(next.run().map(WorkerColumn.Run::firstStart));
    }

    private int startsInVain() {
        if (!isSameJob() || row.worker().isReported()) {
            return 0;
        }
        WorkerColumn.Run last = row.worker().run().orElseThrow();
        return last.earlierStarts() + (isSameRun() ? 0 : row.worker().attempt());
    }
}
