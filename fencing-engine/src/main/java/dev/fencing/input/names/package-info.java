/** Finds the real name of a declared table, from the SQL that creates it and the settings that apply to that SQL. */
@NullMarked
package dev.fencing.input.names;

import org.jspecify.annotations.NullMarked;
