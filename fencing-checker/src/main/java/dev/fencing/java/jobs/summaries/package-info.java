/** Summarises methods for their callers, and selects the members that need evaluating. */
@NullMarked
package dev.fencing.code.summary;

import org.jspecify.annotations.NullMarked;
