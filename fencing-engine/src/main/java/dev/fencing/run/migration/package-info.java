/** Writes a build's next migration, for every front end. */
@NullMarked
package dev.fencing.migration.run;

import org.jspecify.annotations.NullMarked;
