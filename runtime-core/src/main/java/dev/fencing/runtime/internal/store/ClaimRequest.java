package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The parameters of a claim.
 *
 * @param job the job, or empty for the next ones that are due
 * @param limit the maximum number of jobs
 * @param leaseMicros the duration of the lease, in microseconds
 * @param scanStart if present, the query looks only at pending jobs with this due time or a later one; see
 *     {@link ClaimScanCursor}
 * @param done if present, the token of a job to complete first; if the completion is refused, nothing is claimed
 * @param mayTakeOver if false, a dialect may ignore a job whose lease has expired, to save round trips
 * @param minInterval for a named lease, how long after this claim a success keeps the name taken; otherwise empty
 */
public record ClaimRequest(
        Optional<JobId> job,
        int limit,
        String worker,
        long leaseMicros,
        Optional<Instant> scanStart,
        Optional<FencingToken> done,
        JobFilter filter,
        boolean mayTakeOver,
        Optional<Duration> minInterval) {

    public static ClaimRequest ofJob(JobId job, String worker, long leaseMicros, Optional<Duration> minInterval) {
        return new ClaimRequest(
                Optional.of(job),
                1,
                worker,
                leaseMicros,
                Optional.empty(),
                Optional.empty(),
                JobFilter.NONE,
                false,
                minInterval);
    }

    public static ClaimRequest ofDue(
            int limit, String worker, long leaseMicros, Optional<Instant> scanStart, JobFilter filter) {
        return new ClaimRequest(
                Optional.empty(),
                limit,
                worker,
                leaseMicros,
                scanStart,
                Optional.empty(),
                filter,
                true,
                Optional.empty());
    }

    /** Returns a copy that scans the queue from its beginning. */
    public ClaimRequest fromBeginning(int newLimit) {
        return new ClaimRequest(
                job, newLimit, worker, leaseMicros, Optional.empty(), done, filter, mayTakeOver, minInterval);
    }

    public ClaimRequest completing(FencingToken token) {
        return new ClaimRequest(
                job, limit, worker, leaseMicros, scanStart, Optional.of(token), filter, mayTakeOver, minInterval);
    }

    public ClaimRequest takingOver() {
        return new ClaimRequest(job, limit, worker, leaseMicros, scanStart, done, filter, true, minInterval);
    }

    public boolean isNamedLease() {
        return minInterval.isPresent();
    }

    /** Whether the claim stores its time as the due time, to which a success adds the minimum interval. */
    public boolean recordsStart() {
        return minInterval.filter(interval -> !interval.isZero()).isPresent();
    }

    /**
     * Fills in a statement that claims by id: {@code {unclaimed}} tests the status, and {@code {start}} continues the
     * assignments. A name, unlike a job, can be claimed again after it has ended.
     */
    public String applyTo(String statement) {
        return statement
                .replace("{unclaimed}", isNamedLease() ? "IN ({pending}, {done}, {failed})" : "= {pending}")
                .replace("{start}", recordsStart() ? ", {run_at} = {now}" : "");
    }

    public static long micros(Duration lease) {
        if (lease.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("The lease must be at least 1 ms, not " + lease + ".");
        }
        return lease.toNanos() / 1000;
    }
}
