/** The syntax and behaviour of each database. */
@NullMarked
package dev.fencing.sql.dialect;

import org.jspecify.annotations.NullMarked;
