/** Finds the counters from which epochs come, and the tables that are written with those of several. */
@NullMarked
package dev.fencing.java.jobs.counters;

import org.jspecify.annotations.NullMarked;
