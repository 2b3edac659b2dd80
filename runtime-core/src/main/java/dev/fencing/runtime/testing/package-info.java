/** Helpers for testing code that takes a claim. */
@NullMarked
package dev.fencing.runtime.testing;

import org.jspecify.annotations.NullMarked;
