/** Proves that a write to a claim table keeps the claims in order. */
@NullMarked
package dev.fencing.proof.claim;

import org.jspecify.annotations.NullMarked;
