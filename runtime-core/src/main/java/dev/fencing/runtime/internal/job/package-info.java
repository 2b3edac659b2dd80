/**
 * What a job means, without any framework: its settings, the path from a call to its outcome, and the recovery of
 * unfinished runs. Not part of the API.
 */
@NullMarked
package dev.fencing.runtime.internal.job;

import org.jspecify.annotations.NullMarked;
