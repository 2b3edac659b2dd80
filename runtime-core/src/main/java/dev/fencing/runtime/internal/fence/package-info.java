/** Checks the claim at each commit, and finds out the outcome of a commit that failed. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.fence;

import org.jspecify.annotations.NullMarked;
