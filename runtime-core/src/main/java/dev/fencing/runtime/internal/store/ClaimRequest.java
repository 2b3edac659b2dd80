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
 * @param name the terms of a named lease; empty for a job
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
        Optional<NameTerms> name) {

    /**
     * The terms on which a name is acquired.
     *
     * @param minInterval how long after this claim a success keeps the name taken
     * @param unlessDone whether to leave the name alone if its last run has succeeded, however long ago
     */
    public record NameTerms(Duration minInterval, boolean unlessDone) {}

    public static ClaimRequest ofJob(JobId job, String worker, long leaseMicros, Optional<NameTerms> name) {
        return new ClaimRequest(
                Optional.of(job),
                1,
                worker,
                leaseMicros,
                Optional.empty(),
                Optional.empty(),
                JobFilter.NONE,
                false,
                name);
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
        return new ClaimRequest(job, newLimit, worker, leaseMicros, Optional.empty(), done, filter, mayTakeOver, name);
    }

    public ClaimRequest completing(FencingToken token) {
        return new ClaimRequest(
                job, limit, worker, leaseMicros, scanStart, Optional.of(token), filter, mayTakeOver, name);
    }

    public ClaimRequest takingOver() {
        return new ClaimRequest(job, limit, worker, leaseMicros, scanStart, done, filter, true, name);
    }

    public boolean isNamedLease() {
        return name.isPresent();
    }

    /** Whether a success adds a minimum interval to the start of the run, which the claim stores as the due time. */
    public boolean hasInterval() {
        return name.filter(terms -> !terms.minInterval().isZero()).isPresent();
    }

    /**
     * Fills in a statement that claims by id: {@code {unclaimed}} tests the status, and {@code {start}} continues the
     * assignments. A name, unlike a job, can be claimed again after it has ended.
     */
    public String applyTo(String statement) {
        String unclaimed = name.map(
                        terms -> terms.unlessDone() ? "IN ({pending}, {failed})" : "IN ({pending}, {done}, {failed})")
                .orElse("= {pending}");
        // A takeover record is kept for as long as possible, because the old holder may stay paused for several runs.
        String start =
                hasInterval() ? "{now}" : "CASE WHEN " + ExpiredClaims.HAS_RECORD + " THEN {run_at} ELSE {now} END";
        return statement
                .replace("{unclaimed}", unclaimed)
                .replace("{start}", isNamedLease() ? ", {run_at} = " + start : "");
    }

    public static long micros(Duration lease) {
        if (lease.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("The lease must be at least 1 ms, not " + lease + ".");
        }
        return lease.toNanos() / 1000;
    }
}
