/** Determines which values the variables of stored routines, anonymous blocks and SQL batches may hold. */
@NullMarked
package dev.fencing.sql.syntax.procedural;

import org.jspecify.annotations.NullMarked;
