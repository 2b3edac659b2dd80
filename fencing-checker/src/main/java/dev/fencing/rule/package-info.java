/** Applies the rules and allowances to SQL. The entry point is {@link dev.fencing.rule.FenceChecker}. */
@NullMarked
package dev.fencing.rule;

import org.jspecify.annotations.NullMarked;
