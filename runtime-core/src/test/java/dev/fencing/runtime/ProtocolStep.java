package dev.fencing.runtime;

/**
 * One step of a worker. A step identifies a claim by its index among all issued claims, so a worker that resumes after
 * a pause is a step that uses an old claim.
 */
sealed interface ProtocolStep {

    /** A worker claims one job. */
    record ClaimOne(int job) implements ProtocolStep {}

    /** A worker claims the due jobs. */
    record ClaimDue(int limit) implements ProtocolStep {}

    /** A job's lease expires. */
    record Lapse(int job) implements ProtocolStep {}

    /** A holder, current or not, renews. */
    record Renew(int claim) implements ProtocolStep {}

    /** A holder completes. */
    record Complete(int claim) implements ProtocolStep {}

    /** A holder fails the job permanently. */
    record Fail(int claim) implements ProtocolStep {}

    /** A holder schedules an immediate retry. */
    record Retry(int claim) implements ProtocolStep {}

    /** A holder releases the job. */
    record Release(int claim) implements ProtocolStep {}

    /** A holder writes its job's row. The number is used only if the row has a sequence column. */
    record Write(int claim, WriteForm form, int seq) implements ProtocolStep {}

    /** A holder deletes its job's row. */
    record Delete(int claim) implements ProtocolStep {}

    /** A holder inserts its job's row if it was deleted. The job table fences the insert. */
    record Insert(int claim) implements ProtocolStep {}

    /** A holder runs a step that must take effect once per job. */
    record Effect(int claim, String step) implements ProtocolStep {}

    /** A holder writes and completes in one transaction, which is rolled back. */
    record RolledBack(int claim) implements ProtocolStep {}

    /** A holder takes a step of the {@link ProtocolCounters} workload. */
    record Count(int claim, ProtocolCounters.Step step) implements ProtocolStep {}

    /** Jobs with expired leases are rescued. */
    record Rescue() implements ProtocolStep {}

    /** The claim counter and the rows are reset. */
    record Reset(int job) implements ProtocolStep {}
}
