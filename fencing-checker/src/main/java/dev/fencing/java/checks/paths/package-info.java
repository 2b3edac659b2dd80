/** Judges the paths to each write, and reports the rejected ones. */
@NullMarked
package dev.fencing.java.checks.paths;

import org.jspecify.annotations.NullMarked;
