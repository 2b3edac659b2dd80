package dev.fencing.runtime;

import java.time.Instant;
import java.util.Optional;

/**
 * What a claim asks for.
 *
 * @param job the job, or empty for the next ones that are due
 * @param limit how many at most
 * @param leaseMicros how long the lease lasts, in microseconds
 * @param front if given, only pending jobs are looked at, and none that were due before; see {@link QueueFront}
 * @param done if given, the claim whose job is completed first; if that is refused, nothing is claimed
 * @param mayTakeOver if false, a dialect may ignore a job whose lease has expired, to save round trips
 */
record ClaimRequest(
        Optional<JobId> job,
        int limit,
        String worker,
        long leaseMicros,
        Optional<Instant> front,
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

    static ClaimRequest ofDue(int limit, String worker, long leaseMicros, Optional<Instant> front, JobFilter filter) {
        return new ClaimRequest(
                Optional.empty(), limit, worker, leaseMicros, front, Optional.empty(), filter, true, false);
    }

    /** The same from the beginning of the queue. */
    ClaimRequest fromBeginning(int newLimit) {
        return new ClaimRequest(
                job, newLimit, worker, leaseMicros, Optional.empty(), done, filter, mayTakeOver, isNamedLease);
    }

    ClaimRequest completing(FencingToken token) {
        return new ClaimRequest(
                job, limit, worker, leaseMicros, front, Optional.of(token), filter, mayTakeOver, isNamedLease);
    }

    ClaimRequest takingOver() {
        return new ClaimRequest(job, limit, worker, leaseMicros, front, done, filter, true, isNamedLease);
    }
}
