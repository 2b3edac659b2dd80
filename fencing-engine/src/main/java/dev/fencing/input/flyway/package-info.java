/** Finds Flyway migrations, and orders them and replaces their placeholders as Flyway does. */
@NullMarked
package dev.fencing.input.flyway;

import org.jspecify.annotations.NullMarked;
