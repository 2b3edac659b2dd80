/** Finds the migrations and scripts that guards would refuse, or that break the guards. */
@NullMarked
package dev.fencing.database.guards.check;

import org.jspecify.annotations.NullMarked;
