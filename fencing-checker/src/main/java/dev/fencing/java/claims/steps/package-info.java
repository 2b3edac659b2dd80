/**
 * Finds the calls of a method that claim, lock, read or acknowledge a job, and tells which of them select the same row.
 */
@NullMarked
package dev.fencing.java.claims.steps;

import org.jspecify.annotations.NullMarked;
