/**
 * Proves that a write to a fenced table is safe from stale workers: either it changes only rows with an older epoch, or
 * it checks in the claim table that its claim is still current.
 */
@NullMarked
package dev.fencing.sql.proof.fence;

import org.jspecify.annotations.NullMarked;
