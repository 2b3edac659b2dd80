/**
 * Turns the results of the analysis into findings.
 *
 * <p>The rules are in the sub-packages. {@code JavaChecker} creates the classes of this package, which run them on a
 * file in this order:
 *
 * <ol>
 *   <li>{@link EvaluatedFiles} selects the members that may write, and {@link FileEvaluator} computes their values.
 *   <li>{@link FileChecker} runs the checks that need no other file's writes. It passes each member to
 *       {@code MemberChecker}, which passes its SQL to {@code SqlUseSelector}.
 *   <li>{@link CrossFileChecker} follows the paths to the writes of all files, which {@link ProgramWrites} lists.
 *   <li>{@link FindingDetails} completes each finding for reports and baselines.
 * </ol>
 */
@NullMarked
package dev.fencing.java.checks;

import org.jspecify.annotations.NullMarked;
