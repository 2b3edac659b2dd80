/** The entry points of the Java analysis. {@code docs/architecture.md} describes the subpackages. */
@NullMarked
package dev.fencing.code;

import org.jspecify.annotations.NullMarked;
