/** Follows the values of variables in routines and blocks. */
@NullMarked
package dev.fencing.sql.procedural;

import org.jspecify.annotations.NullMarked;
