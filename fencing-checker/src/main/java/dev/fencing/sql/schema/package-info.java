/** Parses schema changes and computes the resulting schema. */
@NullMarked
package dev.fencing.schema;

import org.jspecify.annotations.NullMarked;
