/** Checks what code does with the result of a write or a read. */
@NullMarked
package dev.fencing.java.checks.results;

import org.jspecify.annotations.NullMarked;
