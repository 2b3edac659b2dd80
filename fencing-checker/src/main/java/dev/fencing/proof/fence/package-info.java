/** Proves that a write to a fenced table changes only rows of an older epoch, or checks its claim. */
@NullMarked
package dev.fencing.proof.fence;

import org.jspecify.annotations.NullMarked;
