/** Checks the SQL and the sources of a program, and places the findings in its modules. */
@NullMarked
package dev.fencing.run.check.find;

import org.jspecify.annotations.NullMarked;
