/** Parses schema changes and computes the resulting schema. */
@NullMarked
package dev.fencing.sql.schema;

import org.jspecify.annotations.NullMarked;
