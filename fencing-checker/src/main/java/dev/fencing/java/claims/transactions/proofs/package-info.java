/**
 * The questions that are put to the interpreter, and the classes that choose from which methods to ask them. The checks
 * start at {@code TransactionProofs} and {@code CheckedCommitProof}.
 */
@NullMarked
package dev.fencing.java.claims.transactions.proofs;

import org.jspecify.annotations.NullMarked;
