/** Checks the settings of jobs, how they are started, and what they send. */
@NullMarked
package dev.fencing.java.checks.jobs;

import org.jspecify.annotations.NullMarked;
