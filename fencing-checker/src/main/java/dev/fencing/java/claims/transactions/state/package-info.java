/**
 * What the interpreter knows on one path: the values of variables, and the open transactions with their checks, writes
 * and locked rows. Start at {@code State}.
 */
@NullMarked
package dev.fencing.java.claims.transactions.state;

import org.jspecify.annotations.NullMarked;
