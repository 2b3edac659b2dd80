package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;

/** One attempt at a run. */
public record Run(Instant firstStart, int attempt, boolean isByOperator) {

    record Claimed(Run run, Lease claim) {}

    /** The row keeps milliseconds, and every attempt must see the same start. */
    public Run {
        firstStart = firstStart.truncatedTo(ChronoUnit.MILLIS);
    }

    public Run(Instant firstStart, int attempt) {
        this(firstStart, attempt, false);
    }

    /** Returns the attempt that follows the row's. The start of another job's run is replaced by that of the call. */
    static Run following(LeaseRow row, JobSpec job, Instant call) {
        WorkerColumn last = row.worker();
        return last.run()
                .filter(run -> last.isBegunBy(job.owner()))
                .map(run -> new Run(run.firstStart(), last.attempt() + 1, run.isByOperator()))
                .orElse(new Run(call, Math.max(1, last.attempt()) + 1));
    }

    /** Claims a name for this attempt, and records that the job may resume it. */
    NameClaimer.Attempt acquire(NameClaimer names, JobSpec job, JobId name) throws SQLException {
        return names.acquire(job.request(name, worker(names, job), OptionalLong.empty()), job.lease());
    }

    /** As {@link #acquire}, but only if the row still shows this unfinished run. */
    Optional<Claimed> resume(NameClaimer names, JobSpec job, JobId name, LeaseRow row) throws SQLException {
        JobSpec terms = isByOperator ? job.withMinInterval(Duration.ZERO) : job;
        ClaimRequest request = terms.request(name, worker(names, job), OptionalLong.of(row.epoch()));
        return claimed(names.acquireAgain(isByOperator ? request.forOperator(row) : request, job.lease()));
    }

    /** As {@link #acquire}, even before the row is due. A postponement, unlike an interval, outlasts only a success. */
    Optional<Claimed> acquireNow(NameClaimer names, JobSpec job, JobId name, LeaseRow row) throws SQLException {
        Duration rest = row.state() == LeaseRow.State.POSTPONED ? row.sinceDue().negated() : Duration.ZERO;
        ClaimRequest request = job.withMinInterval(rest).request(name, worker(names, job), OptionalLong.empty());
        return claimed(names.acquire(request.forOperator(row), job.lease()));
    }

    Optional<Claimed> claimed(NameClaimer.Attempt answer) {
        return answer.claim().map(claim -> new Claimed(this, claim));
    }

    private String worker(NameClaimer names, JobSpec job) throws SQLException {
        WorkerColumn.Run run = new WorkerColumn.Run(job.owner(), job.repeatsFailures(), isByOperator, firstStart, 0);
        if (job.standsBy()) {
            return names.fit(WorkerColumn.of(job.worker(), Optional.of(run), WorkerColumn.Mark.NONE, attempt));
        }
        return isByOperator
                ? names.fit(WorkerColumn.of(
                        job.worker(), Optional.empty(), WorkerColumn.Mark.NONE, WorkerColumn.EXTRA_ATTEMPT))
                : job.worker();
    }
}
