/** Runs the checker's Java analysis on the sources of a program. */
@NullMarked
package dev.fencing.run.check.sources;

import org.jspecify.annotations.NullMarked;
