package dev.fencing.code.value;

import dev.fencing.code.tree.Span;
import org.jspecify.annotations.Nullable;

/** An allocation site in its calling context: a position, and the expressions that were being evaluated around it. */
record AllocationSite(Span at, @Nullable AllocationSite outer) {}
