/** Turns characters into tokens. */
@NullMarked
package dev.fencing.sql.lex;

import org.jspecify.annotations.NullMarked;
