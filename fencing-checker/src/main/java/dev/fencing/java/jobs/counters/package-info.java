/** Finds the counters from which epochs come. */
@NullMarked
package dev.fencing.java.jobs.counters;

import org.jspecify.annotations.NullMarked;
