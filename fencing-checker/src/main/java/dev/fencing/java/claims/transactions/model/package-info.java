/**
 * What is known about the whole program without interpreting it, such as the effects of each method. Start at
 * {@code TransactionModel}.
 */
@NullMarked
package dev.fencing.java.claims.transactions.model;

import org.jspecify.annotations.NullMarked;
