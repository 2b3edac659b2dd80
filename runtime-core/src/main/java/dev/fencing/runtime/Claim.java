package dev.fencing.runtime;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A worker's hold on a job: a fencing token and a lease.
 *
 * <p>The remaining lease is measured on the local monotonic clock from before the claim was sent, so it ends no later
 * than in the database. It only lets a worker stop early; fencing does not depend on it.
 */
@CheckReturnValue
public final class Claim {

    private final FencingToken token;
    private final Duration lease;
    private final Deadline deadline;
    private final Optional<Arbiter> source;
    private final AtomicBoolean begun = new AtomicBoolean();

    Claim(FencingToken token, Duration lease, Deadline deadline) {
        this(token, lease, deadline, Optional.empty());
    }

    Claim(FencingToken token, Duration lease, Deadline deadline, Optional<Arbiter> source) {
        this.source = source;
        this.token = token;
        this.lease = lease;
        this.deadline = deadline;
        token.state().leased(lease, deadline);
    }

    /** Returns the token for writes under this claim. */
    public FencingToken token() {
        return token;
    }

    /** Returns the id of the claimed job. */
    public JobId jobId() {
        return token.jobId();
    }

    /** Returns the duration of the lease. */
    public Duration lease() {
        return lease;
    }

    /** Returns the time left on the original lease, ignoring renewals. Negative after it expires. */
    public Duration remaining() {
        return deadline.remaining();
    }

    Deadline deadline() {
        return deadline;
    }

    /** The arbiter that issued this claim. {@link Execution#completeAndClaimNext} uses its job filter. */
    Optional<Arbiter> source() {
        return source;
    }

    /**
     * Records that the claim's execution starts. Throws the second time, because two executions with the same epoch
     * could not fence each other out.
     */
    void begin() {
        if (!begun.compareAndSet(false, true)) {
            throw new IllegalStateException(token + " has already been executed. A retry needs a new claim.");
        }
        token.state().set(ClaimState.Step.RUNNING);
    }

    @Override
    public String toString() {
        long left = remaining().toMillis();
        return token + ", its lease of " + lease.toMillis() + " ms "
                + (left < 0 ? "ran out " + -left + " ms ago" : "has " + left + " ms left");
    }
}
