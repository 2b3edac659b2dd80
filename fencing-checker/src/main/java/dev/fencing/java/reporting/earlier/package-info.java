/**
 * Describes what earlier releases reported in the place of today's findings, so that their baselines still accept the
 * same code. A check first decides its finding, and then asks this package for the earlier reports.
 * {@code baseline.earlier} matches those with the entries. Stored baselines contain their hashes, so the results must
 * not change.
 *
 * <ul>
 *   <li>{@link EarlierMakers}: up to 0.7.0, a wrong epoch was reported where its object was made.
 *   <li>{@link EarlierWrappers}: up to 0.9.0, a MyBatis-Plus wrapper was not followed through a helper.
 *   <li>{@link EarlierClaimReports}: 0.9.0 and 0.14.0 reported some faults of claims under another rule or at another
 *       place.
 *   <li>{@link EarlierPlaces} builds such a report, and limits it to the jobs that run the code.
 *       {@code LostUpdateCheck} uses it directly, because 0.13.0 and 0.14.0 may have reported another change in the
 *       same method.
 * </ul>
 *
 * <p>Two switches in lower layers serve the same purpose: {@code Evaluation.followsWrappers} and
 * {@code ClaimEntity.withQualifiedLiterals}.
 */
@NullMarked
package dev.fencing.java.reporting.earlier;

import org.jspecify.annotations.NullMarked;
