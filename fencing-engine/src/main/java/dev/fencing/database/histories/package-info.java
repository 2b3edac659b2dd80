/** Checks the statements of migrations in their order. */
@NullMarked
package dev.fencing.migration.check;

import org.jspecify.annotations.NullMarked;
