/** Verifies a live database and operates its jobs, for every front end. */
@NullMarked
package dev.fencing.run.database;

import org.jspecify.annotations.NullMarked;
