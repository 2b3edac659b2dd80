/**
 * Splits scripts as earlier releases did, so that the entries in their baselines still match. Stored baselines contain
 * the hashes of these parts, so the results must not change.
 */
@NullMarked
package dev.fencing.input.earlier;

import org.jspecify.annotations.NullMarked;
