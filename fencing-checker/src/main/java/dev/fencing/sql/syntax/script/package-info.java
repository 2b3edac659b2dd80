/** Splits a script into statements and batches. */
@NullMarked
package dev.fencing.sql.script;

import org.jspecify.annotations.NullMarked;
