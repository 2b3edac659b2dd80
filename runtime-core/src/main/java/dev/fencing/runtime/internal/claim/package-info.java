/** Makes and ends claims, and tracks the state of each one that this process holds. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.claim;

import org.jspecify.annotations.NullMarked;
