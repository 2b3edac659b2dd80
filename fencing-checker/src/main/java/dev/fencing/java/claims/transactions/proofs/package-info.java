/**
 * The questions that are put to the interpreter, and the classes that choose from which methods to ask them. The checks
 * start at {@code TransactionProofs} and {@code CheckedWrites}.
 */
@NullMarked
package dev.fencing.java.claims.transactions.goals;

import org.jspecify.annotations.NullMarked;
