package dev.fencing.runtime;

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
 */
record ClaimRequest(
        Optional<JobId> job,
        int limit,
        String worker,
        long leaseMicros,
        Optional<Instant> scanStart,
        Optional<FencingToken> done,
        JobFilter filter,
        boolean mayTakeOver,
        boolean isNamedLease) {

    static ClaimRequest ofJob(JobId job, String worker, long leaseMicros, boolean isNamedLease) {
        return new ClaimRequest(
                Optional.of(job),
                1,
                worker,
                leaseMicros,
                Optional.empty(),
                Optional.empty(),
                JobFilter.NONE,
                false,
                isNamedLease);
    }

    static ClaimRequest ofDue(
            int limit, String worker, long leaseMicros, Optional<Instant> scanStart, JobFilter filter) {
        return new ClaimRequest(
                Optional.empty(), limit, worker, leaseMicros, scanStart, Optional.empty(), filter, true, false);
    }

    /** Returns a copy that scans the queue from its beginning. */
    ClaimRequest fromBeginning(int newLimit) {
        return new ClaimRequest(
                job, newLimit, worker, leaseMicros, Optional.empty(), done, filter, mayTakeOver, isNamedLease);
    }

    ClaimRequest completing(FencingToken token) {
        return new ClaimRequest(
                job, limit, worker, leaseMicros, scanStart, Optional.of(token), filter, mayTakeOver, isNamedLease);
    }

    ClaimRequest takingOver() {
        return new ClaimRequest(job, limit, worker, leaseMicros, scanStart, done, filter, true, isNamedLease);
    }
}
