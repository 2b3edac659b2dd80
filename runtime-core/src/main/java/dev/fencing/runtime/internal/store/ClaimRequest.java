package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The parameters of a claim.
 *
 * @param job the job, or empty for the next ones that are due
 * @param limit the maximum number of jobs
 * @param leaseMicros the duration of the lease, in microseconds
 * @param scanStart if present, the query looks only at pending jobs with this due time or a later one; see
 *     {@link ClaimScanCursor}
 * @param mayTakeOver if false, a dialect may ignore a job whose lease has expired, to save round trips
 * @param name the terms of a named lease; empty for a job
 */
public record ClaimRequest(
        Optional<JobId> job,
        int limit,
        String worker,
        long leaseMicros,
        Optional<Instant> scanStart,
        boolean mayTakeOver,
        Optional<NameTerms> name) {

    /**
     * The terms on which a name is acquired.
     *
     * @param minInterval how long after this claim a success keeps the name taken
     * @param recordsEnd whether a run that does not succeed leaves the time of its end in the row
     * @param resumes the epoch of the unfinished run that this claim continues; no other row is claimed then
     * @param hasReadRow if false, the claim leaves an unfinished run alone that was to be resumed, so that its record
     *     is not replaced unread
     * @param earlyAt the epoch at which the name is claimed even before it is due, unless it is paused
     * @param tick the name is not claimed if another instance has done this tick
     * @param isConstant whether all calls of the job have this name, so that there are few such names
     */
    public record NameTerms(
            Duration minInterval,
            boolean recordsEnd,
            OptionalLong resumes,
            boolean hasReadRow,
            OptionalLong earlyAt,
            Optional<Tick> tick,
            boolean isConstant) {}

    public static ClaimRequest ofJob(JobId job, String worker, long leaseMicros, Optional<NameTerms> name) {
        return new ClaimRequest(Optional.of(job), 1, worker, leaseMicros, Optional.empty(), false, name);
    }

    public static ClaimRequest ofDue(int limit, String worker, long leaseMicros, Optional<Instant> scanStart) {
        return new ClaimRequest(Optional.empty(), limit, worker, leaseMicros, scanStart, true, Optional.empty());
    }

    /** Returns a copy that scans the queue from its beginning. */
    public ClaimRequest fromBeginning(int newLimit) {
        return new ClaimRequest(job, newLimit, worker, leaseMicros, Optional.empty(), mayTakeOver, name);
    }

    public ClaimRequest withWorker(String column) {
        return new ClaimRequest(job, limit, column, leaseMicros, scanStart, mayTakeOver, name);
    }

    public ClaimRequest takingOver() {
        return new ClaimRequest(job, limit, worker, leaseMicros, scanStart, true, name);
    }

    /** Returns a copy of this request for a name, which may replace the unfinished run that has been read. */
    public ClaimRequest afterReading() {
        NameTerms terms = name.orElseThrow();
        return ofJob(
                job.orElseThrow(),
                worker,
                leaseMicros,
                Optional.of(new NameTerms(
                        terms.minInterval(),
                        terms.recordsEnd(),
                        terms.resumes(),
                        true,
                        terms.earlyAt(),
                        terms.tick(),
                        terms.isConstant())));
    }

    /** Returns a copy of this request for a name, which need not wait until the row that has been read is due. */
    public ClaimRequest forOperator(LeaseRow row) {
        NameTerms terms = name.orElseThrow();
        NameTerms early = new NameTerms(
                terms.minInterval(),
                true,
                terms.resumes(),
                terms.hasReadRow(),
                OptionalLong.of(row.epoch()),
                terms.tick(),
                terms.isConstant());
        return row.sinceDue().isNegative() ? ofJob(job.orElseThrow(), worker, leaseMicros, Optional.of(early)) : this;
    }

    public OptionalLong earlyAt() {
        return name.map(NameTerms::earlyAt).orElse(OptionalLong.empty());
    }

    public Optional<Tick> tick() {
        return name.flatMap(NameTerms::tick);
    }

    /** Returns the ticket that the claim of a name writes into the worker column. */
    public Optional<Ticket> ticket() {
        return isNamedLease() ? WorkerColumn.parse(worker).ticket() : Optional.empty();
    }

    public boolean isResuming() {
        return name.filter(terms -> terms.resumes().isPresent()).isPresent();
    }

    public boolean hasConstantName() {
        return name.filter(NameTerms::isConstant).isPresent();
    }

    public boolean isNamedLease() {
        return name.isPresent();
    }

    /** Whether a success adds a minimum interval to the start of the run, which the claim stores as the due time. */
    public boolean hasInterval() {
        return name.filter(terms -> !terms.minInterval().isZero()).isPresent();
    }

    /**
     * Fills in a statement that claims by id: {@code {unclaimed}} tests the status, {@code {or early}} follows the test
     * of the due time, {@code {terms}} continues the condition, and {@code {start}} the assignments. A name, unlike a
     * job, can be claimed again after it has ended.
     */
    public String applyTo(String statement) {
        String unclaimed = isResuming() ? "IN ({pending}, {failed})" : "IN ({pending}, {done}, {failed})";
        String early = earlyAt().isEmpty()
                ? ""
                : " OR {epoch} = " + earlyAt().getAsLong() + " AND NOT " + WorkerColumn.HAS_PAUSE;
        String unlessDone = tick().isPresent() ? " AND " + Tick.IS_NOT_DONE : "";
        return statement
                .replace(" {or early}", early)
                .replace("{unclaimed}", isNamedLease() ? unclaimed : "= {pending}")
                .replace(" {terms}", name.map(ClaimRequest::condition).orElse("") + unlessDone)
                .replace("{start}", isNamedLease() ? ", {run_at} = " + start() : "");
    }

    /** Returns the parameters of such a statement: these, with those of {@code {terms}} between them. */
    Object[] parameters(List<Object> before, Object... after) {
        List<Object> all = new ArrayList<>(before);
        tick().ifPresent(tick -> all.addAll(tick.patterns(ticket().orElseThrow())));
        all.addAll(List.of(after));
        return all.toArray();
    }

    private static String condition(NameTerms terms) {
        if (terms.resumes().isPresent()) {
            return " AND {epoch} = " + terms.resumes().getAsLong();
        }
        return terms.hasReadRow() ? "" : " AND (CONCAT({status}, '') = {done} OR NOT " + WorkerColumn.HAS_RUN + ")";
    }

    /**
     * A resumed run keeps its start, so that its minimum interval does not reach into the next period. A takeover
     * record is kept for as long as possible, because the old holder may stay paused for several runs.
     */
    private String start() {
        if (earlyAt().isPresent() && !hasInterval()) {
            return "{run_at}"; // The end of the interval stays in the row, however the operator's run ends.
        }
        return "CASE WHEN %s THEN %s ELSE %s END"
                .formatted(
                        ExpiredClaims.HAS_RECORD,
                        hasInterval() ? "{now}" : "{run_at}",
                        isResuming() ? "{run_at}" : "{now}");
    }

    public static long micros(Duration lease) {
        if (lease.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("The lease must be at least 1 ms, not " + lease + ".");
        }
        return lease.toNanos() / 1000;
    }
}
