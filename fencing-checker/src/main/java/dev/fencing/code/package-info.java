/** The entry points of the Java analysis. {@code docs/maintainers/architecture.md} describes the subpackages. */
@NullMarked
package dev.fencing.code;

import org.jspecify.annotations.NullMarked;
