/** Finds runs that have begun and not finished, and has them called again. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.standby;

import org.jspecify.annotations.NullMarked;
