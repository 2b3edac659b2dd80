/** Bounds and records the work that the Java analysis spends on each member. */
@NullMarked
package dev.fencing.java.budget;

import org.jspecify.annotations.NullMarked;
