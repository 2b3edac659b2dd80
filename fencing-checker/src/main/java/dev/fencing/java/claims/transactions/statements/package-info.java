/** Finds the SQL that a call sends, and the operands that are bound to it. Start at {@code ExecutedSql}. */
@NullMarked
package dev.fencing.java.claims.transactions.statements;

import org.jspecify.annotations.NullMarked;
