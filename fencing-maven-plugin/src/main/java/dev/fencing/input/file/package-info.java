/** Finds and loads files, and records whether each was analysed, excluded or left unread. */
@NullMarked
package dev.fencing.input.file;

import org.jspecify.annotations.NullMarked;
