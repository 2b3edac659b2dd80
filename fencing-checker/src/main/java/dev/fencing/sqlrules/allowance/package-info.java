/** Allowances, which exempt a deliberate write from the rules. */
@NullMarked
package dev.fencing.sqlrules.allowance;

import org.jspecify.annotations.NullMarked;
