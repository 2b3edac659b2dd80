/** Writes and prunes a build's baseline, for every front end. */
@NullMarked
package dev.fencing.run.baseline;

import org.jspecify.annotations.NullMarked;
