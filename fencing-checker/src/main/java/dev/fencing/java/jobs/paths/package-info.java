/** The paths from entry points to the writes that rely on a fenced job or a non-job writer. */
@NullMarked
package dev.fencing.java.jobs.paths;

import org.jspecify.annotations.NullMarked;
