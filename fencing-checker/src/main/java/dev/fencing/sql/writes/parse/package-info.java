/** Finds the writes of a statement, with one parser per kind of statement, routine or dynamic SQL. */
@NullMarked
package dev.fencing.sql.writes.parse;

import org.jspecify.annotations.NullMarked;
