/** Indexes the sources and the class path: types, members and their users. */
@NullMarked
package dev.fencing.java.program.resolve;

import org.jspecify.annotations.NullMarked;
