/** What the Actuator endpoint and the commands {@code jobs} and {@code reset-epochs} do to a job table. */
@NullMarked
package dev.fencing.runtime.internal.operations;

import org.jspecify.annotations.NullMarked;
