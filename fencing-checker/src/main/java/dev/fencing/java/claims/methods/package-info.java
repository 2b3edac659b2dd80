/**
 * Checks that a claim method returns its own epoch.
 *
 * <ul>
 *   <li>{@link ClaimMethodCheck}: it claims nothing ({@code UnfencedClaim}).
 *   <li>{@link RowMapperCheck}: it reads the epoch from another column ({@code EpochNotFromClaim}).
 *   <li>{@link TicketCheck}: its ticket may repeat ({@code UnfencedClaim}). {@link TicketFinders} lists the queries
 *       that keep a claim's ticket.
 *   <li>{@link ClaimResultCheck}: it ignores the count ({@code FencedResultIgnored}), or reads the epoch after the
 *       commit ({@code UnfencedClaim}).
 *   <li>{@link WonClaims} and {@link ReadBackRows}: it returns a row that it has not changed. {@code ClaimResultCheck}
 *       reports that under the same two rules.
 *   <li>{@link ClaimedEpochs} and {@link OldEpochs}: it computes a wrong epoch, or returns an old row
 *       ({@code EpochNotFromClaim}).
 * </ul>
 *
 * <p>{@link ClaimFlow}, {@link ClaimExpressions} and {@link ClaimCallbacks} interpret the method for {@code WonClaims}.
 */
@NullMarked
package dev.fencing.java.claims.methods;

import org.jspecify.annotations.NullMarked;
