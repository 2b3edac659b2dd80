/** Finds a project's files, classifies them, and passes each to the reader for its format. */
@NullMarked
package dev.fencing.input;

import org.jspecify.annotations.NullMarked;
