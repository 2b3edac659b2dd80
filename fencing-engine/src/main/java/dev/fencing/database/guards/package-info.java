/** Generates guards: triggers that reject unfenced writes in the database. */
@NullMarked
package dev.fencing.database.guards;

import org.jspecify.annotations.NullMarked;
