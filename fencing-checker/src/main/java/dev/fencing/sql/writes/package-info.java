/**
 * Describes the writes of a statement: which table each one writes, and the clauses that decide whether it is fenced.
 */
@NullMarked
package dev.fencing.sql.writes;

import org.jspecify.annotations.NullMarked;
