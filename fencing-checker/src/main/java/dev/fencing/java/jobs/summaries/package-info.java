/** Summarises methods for their callers, and selects the members that need evaluating. */
@NullMarked
package dev.fencing.java.jobs.summaries;

import org.jspecify.annotations.NullMarked;
