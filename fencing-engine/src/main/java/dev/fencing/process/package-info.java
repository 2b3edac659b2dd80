/** Runs the work of the Maven goals in a process of its own. Start reading at {@code Request}. */
@NullMarked
package dev.fencing.process;

import org.jspecify.annotations.NullMarked;
