/** Bounds and records the work that the Java analysis spends on each member. */
@NullMarked
package dev.fencing.budget;

import org.jspecify.annotations.NullMarked;
