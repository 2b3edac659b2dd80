/** Statements with the epoch predicate. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.rows;

import org.jspecify.annotations.NullMarked;
