/** Meters for Micrometer. */
@NullMarked
package dev.fencing.runtime.micrometer;

import org.jspecify.annotations.NullMarked;
