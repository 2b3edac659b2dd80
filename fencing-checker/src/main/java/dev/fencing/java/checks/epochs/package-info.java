/**
 * Checks that the epoch which a write presents is that of its worker's claim. Most findings have the rule
 * {@code EpochNotFromClaim}.
 *
 * <ul>
 *   <li>{@link EpochArgumentCheck} and {@link RequiredEpochCheck}: a call passes something else to a
 *       {@code @FencingEpoch} parameter.
 *   <li>{@link PresentedEpochs}: it passes an object that no claim has returned.
 *   <li>{@link CarriedEpochs}: such an object arrives through a queue, event or task.
 *   <li>{@link SharedClaimCheck} and {@link FetchedClaimCheck}: it takes its claim from a field or map that may hold a
 *       later one.
 *   <li>{@link CounterCheck}: the writers of a table take their epochs from different counters
 *       ({@code IncomparableEpochs}).
 * </ul>
 */
@NullMarked
package dev.fencing.java.checks.epochs;

import org.jspecify.annotations.NullMarked;
