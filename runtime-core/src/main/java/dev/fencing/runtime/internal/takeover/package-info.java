/** Marks the database sessions of a claim, and ends them once it has expired. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.takeover;

import org.jspecify.annotations.NullMarked;
