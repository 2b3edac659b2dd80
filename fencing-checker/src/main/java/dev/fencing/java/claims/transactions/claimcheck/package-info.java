/**
 * Decides which claim a statement checks, by following keys and epochs through one run. Start at {@code CheckedClaims}.
 */
@NullMarked
package dev.fencing.java.claims.transactions.claimcheck;

import org.jspecify.annotations.NullMarked;
