/** Matches the findings of a run with the entries of a baseline. Start reading at {@link BaselineMatcher}. */
@NullMarked
package dev.fencing.baseline.match;

import org.jspecify.annotations.NullMarked;
