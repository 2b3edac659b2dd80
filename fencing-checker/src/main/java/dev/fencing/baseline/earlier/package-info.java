/**
 * Matches the entries that earlier releases wrote, so that their baselines go on accepting the same writes. Nothing
 * here runs without a baseline, apart from {@link FollowedLinks}, and {@link LegacyFingerprints} for SARIF.
 *
 * <p>The other packages named {@code earlier} tell what those releases made of today's code: {@code sqlrules.earlier}
 * and {@code input.earlier} for SQL, and {@code java.reporting.earlier} for Java.
 */
@NullMarked
package dev.fencing.baseline.earlier;

import org.jspecify.annotations.NullMarked;
