/** Describes each job and its writes for the survey. It reads a finished check, and reports no finding. */
@NullMarked
package dev.fencing.java.survey;

import org.jspecify.annotations.NullMarked;
