package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.claim.Cancellation;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A claim that a keeper is running. It is cancelled when it is lost. */
public final class KeptClaim {
    private final FencingToken token;
    private final Renewal renewal;
    private final Cancellation cancellation;

    KeptClaim(FencingToken token, Renewal renewal, Cancellation cancellation) {
        this.token = token;
        this.renewal = renewal;
        this.cancellation = cancellation;
    }

    public FencingToken token() {
        return token;
    }

    public Duration lease() {
        return renewal.lease();
    }

    public Cancellation cancellation() {
        return cancellation;
    }

    /** Runs a task after a delay, on one of the keeper's threads. */
    public void later(Duration delay, Runnable task) {
        renewal.later(delay, task);
    }

    /** Whether the claim is lost. If its lease has expired by the local clock, this first attempts a renewal. */
    public boolean isCancelled() {
        renewal.verifyIfLapsed();
        return cancellation.reason().isPresent();
    }

    Renewal renewal() {
        return renewal;
    }

    /** Throws if the claim is lost. If its lease has expired by the local clock, this first attempts a renewal. */
    public void throwIfCancelled() {
        renewal.verifyIfLapsed();
        cancellation.throwIfCancelled();
    }

    /**
     * Runs the work on one of the keeper's connections. An interrupt does not end the wait, since it would not end the
     * application's own statement either.
     */
    public <T> T onOtherConnection(Duration limit, Jdbc.Work<T> work) throws SQLException {
        Future<T> answer = renewal.submit(work);
        Deadline end = Deadline.after(limit);
        boolean wasInterrupted = false;
        try {
            while (true) {
                try {
                    return answer.get(end.remaining().toNanos(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
        } catch (TimeoutException e) {
            answer.cancel(true);
            throw new SQLTimeoutException(
                    "No second connection answered for " + token + ". Give the pool a connection to spare.", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Cancels the execution and throws if the refusal is for this claim. Otherwise returns the refusal. */
    public FencedOutException cancelIfOwn(FencedOutException refused) {
        if (token.equals(refused.token())) {
            cancellation.cancel(refused);
            cancellation.throwIfCancelled();
        }
        return refused;
    }
}
