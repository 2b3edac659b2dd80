/** Computes the SQL strings, bindings and epoch origins of a member. */
@NullMarked
package dev.fencing.code.dataflow;

import org.jspecify.annotations.NullMarked;
