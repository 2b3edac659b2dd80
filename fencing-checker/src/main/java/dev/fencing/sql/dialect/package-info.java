/** The syntax and behaviour of each database, one class per dialect. */
@NullMarked
package dev.fencing.sql.dialect;

import org.jspecify.annotations.NullMarked;
