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
 *   <li>{@code ClaimMethodCheck}: it claims nothing ({@code UnfencedClaim}).
 *   <li>{@code RowMapperCheck}: it reads the epoch from another column ({@code EpochNotFromClaim}).
 *   <li>{@code TicketCheck}: its ticket may repeat ({@code UnfencedClaim}).
 *   <li>{@code ClaimResultCheck}: it ignores the count ({@code FencedResultIgnored}), or reads the epoch after the
 *       commit ({@code UnfencedClaim}).
 *   <li>{@code WonClaims} and {@code ReadBackRows}: it returns a row that it has not changed. {@code ClaimResultCheck}
 *       reports that under the same two rules.
 *   <li>{@code ClaimedEpochs} and {@code OldEpochs}: it computes a wrong epoch, or returns an old row
 *       ({@code EpochNotFromClaim}).
 * </ul>
 *
 * <p>{@code ClaimSteps} finds the statements for these checks. {@code ClaimFlow}, {@code ClaimExpressions} and
 * {@code ClaimCallbacks} interpret the method for {@code WonClaims}.
 *
 * <h2>Does the worker use that epoch?</h2>
 *
 * <p>These findings have the rule {@code EpochNotFromClaim}.
 *
 * <ul>
 *   <li>{@code PresentedEpochs}: it passes an object that no claim has returned. {@code TicketFinders} lists the
 *       queries that keep a claim's ticket.
 *   <li>{@code CarriedEpochs}: such an object arrives through a queue, event or task.
 *   <li>{@code SharedClaimCheck} and {@code FetchedClaimCheck}: it takes its claim from a field or map that may hold a
 *       later one.
 * </ul>
 *
 * <h2>Must it test a result?</h2>
 *
 * <p>{@code checks.results} has the general rule, {@code FencedResultIgnored}.
 *
 * <ul>
 *   <li>{@code LastAcknowledgements}: no test is needed, because nothing depends on the statement.
 *   <li>{@code DroppedAnswers}: work follows the untested result of a lock or a reaper.
 * </ul>
 *
 * <h2>Can other code undo a claim?</h2>
 *
 * <ul>
 *   <li>{@code ClaimEntityCheck}: it changes, saves or deletes a job's entity ({@code UnfencedAcknowledgement} or
 *       {@code UnfencedClaim}). {@code RowStatementCheck} and {@code LockedQueryCheck} pass locked rows to the rules
 *       for SQL.
 *   <li>{@code WriteBackCheck}: Hibernate writes an unchanged job back ({@code UnfencedAcknowledgement}).
 *   <li>{@code WorkerCallCheck}: a worker calls a {@code @NonJobWriter} ({@code UnfencedAcknowledgement}).
 *   <li>{@code RepeatedKeyCheck}: two jobs get the same key ({@code RepeatedKey} or {@code EpochReset}).
 * </ul>
 *
 * <p>{@code EpochAdvice}, {@code EpochOperands}, {@code UnmarkedEpochs} and {@code JobEntityFixes} only write the text
 * of fixes.
 */
@NullMarked
package dev.fencing.java.claims;

import org.jspecify.annotations.NullMarked;
