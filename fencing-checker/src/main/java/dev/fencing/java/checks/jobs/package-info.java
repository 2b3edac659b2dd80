/** Checks the settings of jobs, how they are started, and what they send. */
@NullMarked
package dev.fencing.code.checks.jobs;

import org.jspecify.annotations.NullMarked;
