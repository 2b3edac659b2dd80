/** Judges the paths to each write, and reports the rejected ones. */
@NullMarked
package dev.fencing.code.checks.paths;

import org.jspecify.annotations.NullMarked;
