package dev.fencing.sql.tables;

/** Whether a successful claim check of the same transaction holds the row that a statement changes. */
public enum RowLock {
    NONE,
    /** The check has compared the epoch or ticket. */
    BY_EPOCH,
    /** The check also shows that the job has not been given up. */
    OF_HELD_JOB
}
