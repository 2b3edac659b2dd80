/** Parses Java source files without compiling them. */
@NullMarked
package dev.fencing.input.java;

import org.jspecify.annotations.NullMarked;
