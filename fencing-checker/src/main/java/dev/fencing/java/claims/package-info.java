/**
 * Checks an application's own claim methods and claim entities.
 *
 * <p>A claim check stops a stale worker only if that worker cannot get its successor's epoch, and notices the
 * rejection. This package checks those premises in Java code. {@code rule.check} judges the SQL, and
 * {@code code.commit} proves that a write commits only with its check.
 *
 * <h2>Does a claim method return its own epoch?</h2>
 *
 * <ul>
 *   <li>{@link ClaimMethodCheck}: it claims nothing ({@code UnfencedClaim}).
 *   <li>{@link RowMapperCheck}: it reads the epoch from another column ({@code EpochNotFromClaim}).
 *   <li>{@link TicketCheck}: its ticket may repeat ({@code UnfencedClaim}).
 *   <li>{@link ClaimResultCheck}: it ignores the count ({@code FencedResultIgnored}), or reads the epoch after the
 *       commit ({@code UnfencedClaim}).
 *   <li>{@link WonClaims} and {@link ReadBackRows}: it returns a row that it has not changed. {@code ClaimResultCheck}
 *       reports that under the same two rules.
 *   <li>{@link ClaimedEpochs} and {@link OldEpochs}: it computes a wrong epoch, or returns an old row
 *       ({@code EpochNotFromClaim}).
 * </ul>
 *
 * <p>{@link ClaimSteps} finds the statements for these checks. {@link ClaimFlow}, {@link ClaimExpressions} and
 * {@link ClaimCallbacks} interpret the method for {@code WonClaims}.
 *
 * <h2>Does the worker use that epoch?</h2>
 *
 * <p>These findings have the rule {@code EpochNotFromClaim}.
 *
 * <ul>
 *   <li>{@link PresentedEpochs}: it passes an object that no claim has returned. {@link TicketFinders} lists the
 *       queries that keep a claim's ticket.
 *   <li>{@link CarriedEpochs}: such an object arrives through a queue, event or task.
 *   <li>{@link SharedClaimCheck} and {@link FetchedClaimCheck}: it takes its claim from a field or map that may hold a
 *       later one.
 * </ul>
 *
 * <h2>Must it test a result?</h2>
 *
 * <p>{@code checks.results} has the general rule, {@code FencedResultIgnored}.
 *
 * <ul>
 *   <li>{@link LastAcknowledgements}: no test is needed, because nothing depends on the statement.
 *   <li>{@link DroppedAnswers}: work follows the untested result of a lock or a reaper.
 * </ul>
 *
 * <h2>Can other code undo a claim?</h2>
 *
 * <ul>
 *   <li>{@link ClaimEntityCheck}: it changes, saves or deletes a job's entity ({@code UnfencedAcknowledgement} or
 *       {@code UnfencedClaim}). {@link RowStatementCheck} and {@link LockedQueryCheck} pass locked rows to the rules
 *       for SQL.
 *   <li>{@link WriteBackCheck}: Hibernate writes an unchanged job back ({@code UnfencedAcknowledgement}).
 *   <li>{@link WorkerCallCheck}: a worker calls a {@code @NonJobWriter} ({@code UnfencedAcknowledgement}).
 *   <li>{@link RepeatedKeyCheck}: two jobs get the same key ({@code RepeatedKey} or {@code EpochReset}).
 * </ul>
 *
 * <p>{@link EpochAdvice}, {@link EpochOperands}, {@link UnmarkedEpochs} and {@link JobEntityFixes} only write the text
 * of fixes.
 */
@NullMarked
package dev.fencing.code.checks.claims;

import org.jspecify.annotations.NullMarked;
