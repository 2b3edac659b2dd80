/** Passes the SQL strings of a member to the rules for SQL, with what is known about their place. */
@NullMarked
package dev.fencing.java.checks.sql;

import org.jspecify.annotations.NullMarked;
