/** Computes the SQL strings, bindings and epoch origins of a member. */
@NullMarked
package dev.fencing.java.flow.evaluation;

import org.jspecify.annotations.NullMarked;
