/**
 * Checks that no other code can undo a claim by writing the row of its job.
 *
 * <ul>
 *   <li>{@link ClaimEntityCheck}: it changes, saves or deletes a job's entity ({@code UnfencedAcknowledgement} or
 *       {@code UnfencedClaim}). {@link RowStatementCheck} and {@link LockedQueryCheck} pass locked rows to the rules
 *       for SQL.
 *   <li>{@link WriteBackCheck}: Hibernate writes an unchanged job back ({@code UnfencedAcknowledgement}).
 *   <li>{@link WorkerCallCheck}: a worker calls a {@code @NonJobWriter} ({@code UnfencedAcknowledgement}).
 *   <li>{@link RepeatedKeyCheck}: two jobs get the same key ({@code RepeatedKey} or {@code EpochReset}).
 * </ul>
 */
@NullMarked
package dev.fencing.java.claims.jobrows;

import org.jspecify.annotations.NullMarked;
