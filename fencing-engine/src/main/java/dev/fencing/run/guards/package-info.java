/** Generates the guards of a build's tables, for every front end. */
@NullMarked
package dev.fencing.run.guards;

import org.jspecify.annotations.NullMarked;
