/** Tracks the connection of a fenced transaction through a source file. */
@NullMarked
package dev.fencing.code.transaction;

import org.jspecify.annotations.NullMarked;
