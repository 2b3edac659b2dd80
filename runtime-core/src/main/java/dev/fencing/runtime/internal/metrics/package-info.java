/** Meters for Micrometer. */
@NullMarked
package dev.fencing.runtime.internal.metrics;

import org.jspecify.annotations.NullMarked;
