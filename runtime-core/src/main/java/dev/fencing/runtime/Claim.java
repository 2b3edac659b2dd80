package dev.fencing.runtime;

import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.Lease;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A worker's hold on a job: a fencing token and a lease.
 *
 * <p>The remaining lease is measured on the local monotonic clock from before the claim was sent, so it ends no later
 * than in the database. It only lets a worker stop early; fencing does not depend on it.
 */
@CheckReturnValue
public final class Claim {

    private final Lease lease;
    private final AtomicBoolean begun = new AtomicBoolean();

    Claim(Lease lease) {
        this.lease = lease;
    }

    /** Returns the token for writes under this claim. */
    public FencingToken token() {
        return lease.token();
    }

    /** Returns the id of the claimed job. */
    public JobId jobId() {
        return token().jobId();
    }

    /** Returns the time left on the original lease, ignoring renewals. Negative after it expires. */
    Duration remaining() {
        return lease.deadline().remaining();
    }

    Lease issued() {
        return lease;
    }

    /**
     * Records that the claim's execution starts. Throws the second time, because two executions with the same epoch
     * could not fence each other out.
     */
    void begin() {
        if (!begun.compareAndSet(false, true)) {
            throw new IllegalStateException(token() + " has already been executed. A retry needs a new claim.");
        }
        ClaimState.of(token()).set(ClaimState.Step.RUNNING);
    }

    @Override
    public String toString() {
        long left = remaining().toMillis();
        return token() + ", its lease of " + lease.length().toMillis() + " ms "
                + (left < 0 ? "ran out " + -left + " ms ago" : "has " + left + " ms left");
    }
}
