/** The rules for SQL, one class per family, and the checkers that run them. */
@NullMarked
package dev.fencing.rule.check;

import org.jspecify.annotations.NullMarked;
