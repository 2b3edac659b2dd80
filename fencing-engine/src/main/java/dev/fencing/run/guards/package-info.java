/** Generates the guards of a build's tables, for every front end. */
@NullMarked
package dev.fencing.guard.run;

import org.jspecify.annotations.NullMarked;
