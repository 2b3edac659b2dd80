/** Resolves the types of expressions and the targets of calls, with or without a compiler. */
@NullMarked
package dev.fencing.java.program.types;

import org.jspecify.annotations.NullMarked;
