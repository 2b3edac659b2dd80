/** Allowances, which exempt a deliberate write from the rules. */
@NullMarked
package dev.fencing.rule.allowance;

import org.jspecify.annotations.NullMarked;
