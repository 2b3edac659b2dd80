/**
 * Checks an application's own claim tables. Other code uses only the classes of this package, and none of its
 * sub-packages.
 *
 * <p>A claim check stops a stale worker only if that worker cannot get its successor's epoch, notices the rejection,
 * and commits nothing without it. The sub-packages check those premises in Java code, and {@code sqlrules.check} judges
 * the SQL.
 *
 * <ul>
 *   <li>{@link ClaimTableChecks} runs the checks, and {@link ClaimMemberChecks} those of one member.
 *   <li>{@link OwnTransactions} proves a write on its path.
 *   <li>{@link ClaimAnalysis} answers the questions of the other checks.
 *   <li>{@link AssumptionCheck} reports on the user's assumptions, and {@link AssumptionTrial} finds those that would
 *       settle an error.
 *   <li>{@link ClaimsOutOfView} and {@link SkippedSources} decide what javac leaves to the plugin.
 * </ul>
 */
@NullMarked
package dev.fencing.java.claims;

import org.jspecify.annotations.NullMarked;
