/** Traces the values that a statement binds back to the locking query that has read them. */
@NullMarked
package dev.fencing.java.flow.locks;

import org.jspecify.annotations.NullMarked;
