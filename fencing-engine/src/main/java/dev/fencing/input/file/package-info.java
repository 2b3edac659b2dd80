/** Finds and loads files, and records whether each was analysed, skipped on purpose, or could not be analysed. */
@NullMarked
package dev.fencing.input.file;

import org.jspecify.annotations.NullMarked;
