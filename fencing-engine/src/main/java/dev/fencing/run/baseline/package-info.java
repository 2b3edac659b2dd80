/** Writes and prunes a build's baseline, for every front end. */
@NullMarked
package dev.fencing.baseline.run;

import org.jspecify.annotations.NullMarked;
