/** Turns characters into tokens. */
@NullMarked
package dev.fencing.sql.syntax.lex;

import org.jspecify.annotations.NullMarked;
