/** Indexes the sources and the class path: types, members and their users. */
@NullMarked
package dev.fencing.code.resolve;

import org.jspecify.annotations.NullMarked;
