package dev.fencing.runtime.testing;

import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.Claim;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.NamedLeases;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Gives a test real claims, and takes them over without waiting for a lease. It needs a database with the job or lease
 * table; in-memory H2 is enough. Not for production code.
 *
 * <p>{@code TestClaims.supersede} takes a job over at once, so that the job's next commit fails. To take over in the
 * middle of a real job, call it from a stub or spy that the job uses, with
 * {@code CurrentJob.execution().orElseThrow().token()}. Then pass the token of the claim that it returned to
 * {@code arbiter.release}, or the name stays taken for an hour. Run the job again, and check that no step has taken
 * effect twice.
 *
 * <p>{@code TestClaims.claim("repricing")} takes a free name, so that you can test a call while the job is already
 * running. Release that claim in the same way. Both methods also work without Spring.
 */
public final class TestClaims {

    private static final String WORKER = "test";
    private static final Duration LEASE = Duration.ofHours(1);
    private static final Duration TAKEOVER_TIMEOUT = Duration.ofSeconds(10);

    private final Arbiter arbiter;

    private TestClaims(Arbiter arbiter) {
        this.arbiter = arbiter;
    }

    /** Returns a helper for the table of this arbiter. */
    public static TestClaims of(Arbiter arbiter) {
        return new TestClaims(arbiter);
    }

    /**
     * Acquires a named lease for an hour. The table must have a text id.
     *
     * @throws IllegalStateException if the name is taken
     */
    public Claim claim(String name) throws SQLException {
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            return NamedLeases.of(keeper)
                    .tryAcquire(name, WORKER, LEASE)
                    .orElseThrow(() -> new IllegalStateException(
                            "The lease " + name + " is taken. Release or supersede its claim."));
        }
    }

    /**
     * Expires a claim and takes its job over for an hour. Like a paused worker, the holder is not notified. Do not call
     * it while the holder's transaction has locked the job's row.
     *
     * @return the newer claim
     * @throws IllegalStateException if the token is not current, or the job cannot be claimed
     */
    public Claim supersede(FencingToken token) throws SQLException {
        long start = System.nanoTime();
        // Shorten the lease to 1 ms, then claim the job. Repeat if the holder's keeper has renewed the lease in
        // between.
        while (System.nanoTime() - start < TAKEOVER_TIMEOUT.toNanos()
                && arbiter.renew(token, Duration.ofMillis(1)).isAccepted()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            Optional<Claim> successor = arbiter.claim(token.jobId(), WORKER, LEASE);
            if (successor.isPresent()) {
                return successor.get();
            }
        }
        throw new IllegalStateException("Cannot supersede " + token + ". Pass the token of the current claim.");
    }
}
