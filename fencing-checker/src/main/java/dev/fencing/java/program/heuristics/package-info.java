/** Guesses from names and wording whether a string is SQL. These never hide SQL that reaches a known sink. */
@NullMarked
package dev.fencing.java.program.heuristics;

import org.jspecify.annotations.NullMarked;
