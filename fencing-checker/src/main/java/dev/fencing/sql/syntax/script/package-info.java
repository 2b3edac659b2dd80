/** Splits a script into statements and batches. */
@NullMarked
package dev.fencing.sql.syntax.script;

import org.jspecify.annotations.NullMarked;
