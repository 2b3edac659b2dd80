/**
 * Runs a method and its callees on abstract states, for one {@code Goal}. Start at {@code Interpreter}; other packages
 * use {@code Prover}.
 */
@NullMarked
package dev.fencing.java.claims.transactions.interpreter;

import org.jspecify.annotations.NullMarked;
