/** Reads migrations as Flyway does. */
@NullMarked
package dev.fencing.input.flyway;

import org.jspecify.annotations.NullMarked;
