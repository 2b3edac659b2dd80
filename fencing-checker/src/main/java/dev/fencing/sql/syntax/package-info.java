/** Splits and parses SQL. This package itself only hashes the tokens of a statement. */
@NullMarked
package dev.fencing.sql.syntax;

import org.jspecify.annotations.NullMarked;
