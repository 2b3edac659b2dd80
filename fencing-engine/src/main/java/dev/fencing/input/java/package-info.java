/** Parses Java source files without compiling them. */
@NullMarked
package dev.fencing.source;

import org.jspecify.annotations.NullMarked;
