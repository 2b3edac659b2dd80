/** Checks the statements of migrations in their order. */
@NullMarked
package dev.fencing.database.histories;

import org.jspecify.annotations.NullMarked;
