package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.events.LogLimit;
import dev.fencing.runtime.internal.events.ManualLinks;
import dev.fencing.runtime.internal.jdbc.Deadline;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Warns if a job's call is skipped because of a different call in the same instance. A skip is meant for the same call
 * on another instance. Here the other run has other arguments or another tenant, and does not do this call's work.
 * Thread-safe.
 */
public final class OwnRuns {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.spring.FencedJobs");

    /** A later call from another thread is more likely to be the next firing, on a scheduler's pool. */
    private static final Duration JUST_NOW = Duration.ofSeconds(1);

    /** Keeps a deadline within the range of the monotonic clock. */
    private static final Duration MAX_INTERVAL = Duration.ofDays(365);

    private final JobOptions job;
    private final boolean hasConstantName;
    private final LogLimit limit = new LogLimit();
    private final Set<Call> open = ConcurrentHashMap.newKeySet();

    /** The last call that has succeeded. Only a minimum interval lets it cause a skip. */
    private volatile @Nullable Call last;

    public OwnRuns(JobOptions job, boolean hasConstantName) {
        this.job = job;
        this.hasConstantName = hasConstantName;
    }

    /**
     * Notes a call, until it is closed.
     *
     * @param arguments those that say which work is to be done
     */
    public Call open(String name, @Nullable Object[] arguments, Object outerCall) {
        Call call = new Call(name, arguments, outerCall);
        open.add(call);
        return call;
    }

    private void warn(String name, String cause) {
        limit.admit("")
                .ifPresent(others -> LOGGER.log(
                        Level.WARNING,
                        "A call of the job " + JobId.of(name).printable()
                                + " was skipped because of a run that this instance has made " + cause
                                + ". If the calls do different work, that work is lost. Put what differs into the name, as in"
                                + " #{#id} for a parameter or #{@tenants.current()} for a bean." + ManualLinks.RENAMING
                                + others));
    }

    /** One call of the job, from before its claim. */
    public final class Call implements AutoCloseable {

        private final String name;
        private final @Nullable Object[] arguments;
        private final Thread thread = Thread.currentThread();

        /** The same for the calls that an aspect makes for one call of the proxy. */
        private final Object outerCall;

        private volatile Deadline intervalEnd = Deadline.after(Duration.ZERO);
        private volatile Deadline recentUntil = intervalEnd;
        private volatile boolean hasBegun;
        private volatile @Nullable Call rival;

        private Call(String name, @Nullable Object[] arguments, Object outerCall) {
            this.name = name;
            this.arguments = arguments;
            this.outerCall = outerCall;
        }

        /** The job has got its lease. A rival may have been skipped a moment before this is known. */
        public void begin() {
            intervalEnd =
                    Deadline.after(Collections.min(List.of(job.minInterval().orElse(Duration.ZERO), MAX_INTERVAL)));
            hasBegun = true;
            Call skipped = rival;
            if (skipped != null) {
                skipped.blame(this, true);
            }
        }

        public void succeed() {
            if (job.minInterval().isPresent()) {
                recentUntil = Deadline.after(JUST_NOW);
                last = this;
            }
        }

        public void skip() {
            // A name from the arguments, with WAIT and an interval, is there to drop the duplicates of a message.
            if (!job.returnsAtOnce() && !hasConstantName) {
                return;
            }
            for (Call other : open) {
                if (other != this && other.name.equals(name)) {
                    other.rival = this;
                    if (other.hasBegun) {
                        blame(other, true);
                        return;
                    }
                }
            }
            Call done = last;
            if (done != null && done.name.equals(name) && !done.intervalEnd.hasPassed()) {
                blame(done, !done.recentUntil.hasPassed());
            }
        }

        @Override
        public void close() {
            open.remove(this);
        }

        private void blame(Call run, boolean isRecent) {
            if (hasOtherData(run)) {
                warn(name, "for other arguments");
            } else if (isRecent && !thread.equals(run.thread)) {
                warn(name, "on another thread");
            } else if (outerCall.equals(run.outerCall)) {
                warn(name, "in the same call, which an aspect repeats");
            }
        }

        private boolean hasOtherData(Call run) {
            try {
                return !Arrays.deepEquals(arguments, run.arguments);
            } catch (RuntimeException e) {
                return true; // equals can fail for an entity of a closed session, which is then another object
            }
        }
    }
}
