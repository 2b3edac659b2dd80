/** Completes a module's findings to a report, with unread input, guards and coverage. */
@NullMarked
package dev.fencing.run.check.complete;

import org.jspecify.annotations.NullMarked;
