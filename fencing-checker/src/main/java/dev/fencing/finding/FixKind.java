package dev.fencing.finding;

/** What a fix asks for, so that no code has to search its text. No verdict may read it. */
public enum FixKind {
    /** The code must get the epoch of a claim. */
    TAKE_EPOCH,
    /** A migration or script has no claim, so its write needs an allowance. */
    ALLOW_WRITE,
    /** javac does not see all that the proof needs. */
    RUN_PLUGIN,
    /** It offers one fix for a worker, and another for code without a claim. */
    DEPENDS_ON_CALLER,
    /** A claim must take only a free job, and give it a new epoch or ticket. */
    CLAIM,
    OTHER,
    /** As {@link #DEPENDS_ON_CALLER}, for a statement that does not look like a worker's. */
    DECLARE_WRITER,
    /** The statement is not about one job, and so takes no epoch. Its fix may depend on the caller too. */
    SELECT_JOBS,
    /** The table's declaration lacks a held status. */
    DECLARE_STATUS,
    /** A method that claims lacks its annotation. */
    MARK_CLAIM,
    /** A predicate must be added to a dynamic condition that has an OR outside brackets. */
    ADD_BESIDE_OR,
    /** A dynamic statement that might claim a job is more likely meant to end one. */
    END_CLAIM,
    /** The fix names where an epoch must be marked or returned. */
    MARK_EPOCH,
    /** The code is correct once the worker's statements are. */
    MEND_WORKER,
    /** The code is correct once all statements of its table are known. */
    MEND_OTHERS,
    /** A write needs a claim check. */
    ADD_CHECK,
    /** Its claim check lacks a step, such as the lock. */
    MEND_CHECK,
    /** It must depend on the result of its claim check. */
    OBEY_CHECK,
    /** The worker must leave its job after a rejected write. */
    STOP_JOB,
    /** The job has no claim, or none that is marked, so no assumption can stand for its epoch. */
    GET_CLAIM,
    /** The check and the write can stay where they are, once their transaction begins. */
    MEND_BOUNDARY,
    /** As {@link #STOP_JOB}, for a result that nothing uses. */
    TEST_RESULT,
    /** A claim check must also require the held status. */
    TEST_STATUS,
    /** A request needs a non-job writer, or else its table needs {@code requestsMayWrite}. */
    ADMIT_REQUESTS;

    public boolean stopsJob() {
        return this == STOP_JOB || this == TEST_RESULT;
    }

    /** Whether other code has to change. */
    public boolean isElsewhere() {
        return this == MEND_WORKER || this == MEND_OTHERS;
    }

    public boolean dependsOnCaller() {
        return this == DEPENDS_ON_CALLER || this == DECLARE_WRITER || this == SELECT_JOBS;
    }
}
