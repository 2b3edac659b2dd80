/** Verifies a live database and operates its jobs, for every front end. */
@NullMarked
package dev.fencing.database.run;

import org.jspecify.annotations.NullMarked;
