package dev.fencing.annotations;

/** What a {@link FencingAssumption} can state. None of them overrules a mistake that the sources show. */
public enum Premise {
    /** A key, epoch or value of unknown origin is that of the job which this worker has claimed. */
    SAME_JOB,
    /** No other code has loaded the entity into this persistence context, or changes it there. */
    FRESH_ENTITY,
    /** After a rejected statement on the claim table, the worker writes and sends nothing for that job. */
    NO_FURTHER_WORK,
    /**
     * SQL that is not fully understood locks the job's row, and has a result or an effect only if the key and the epoch
     * match.
     */
    SQL_CHECKS_CLAIM,
    /** A call, listener or savepoint stays within the transaction that the code appears to have. */
    SAME_TRANSACTION,
    /** A repository without dirty checking, as in Spring Data JDBC, saves the locked job with all of its changes. */
    SAVES_LOCKED_JOB
}
