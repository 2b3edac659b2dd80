/** The entry points of the Java analysis. {@code docs/maintainers/architecture.md} describes its steps. */
@NullMarked
package dev.fencing.java;

import org.jspecify.annotations.NullMarked;
