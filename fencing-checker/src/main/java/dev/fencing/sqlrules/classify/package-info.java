/** Decides whether a string is a SQL statement, a fragment of SQL, or English. */
@NullMarked
package dev.fencing.sqlrules.classify;

import org.jspecify.annotations.NullMarked;
