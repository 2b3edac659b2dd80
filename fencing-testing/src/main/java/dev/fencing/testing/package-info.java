/** The takeover test, which shows a stale write on a real worker. Start at {@link dev.fencing.testing.Takeover}. */
@NullMarked
package dev.fencing.testing;

import org.jspecify.annotations.NullMarked;
