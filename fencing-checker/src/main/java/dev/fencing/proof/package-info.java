/**
 * The reasoning shared by fence and claim proofs: parses operands, recognises the claim's epoch, and infers bounds on a
 * row's epoch from a condition.
 */
@NullMarked
package dev.fencing.proof;

import org.jspecify.annotations.NullMarked;
