/** Writes a build's next migration, for every front end. */
@NullMarked
package dev.fencing.run.migration;

import org.jspecify.annotations.NullMarked;
