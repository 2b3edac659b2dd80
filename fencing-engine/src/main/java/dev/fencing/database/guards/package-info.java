/** Generates guards: triggers that reject unfenced writes in the database. */
@NullMarked
package dev.fencing.guard;

import org.jspecify.annotations.NullMarked;
