/** The syntax and behaviour of each database. */
@NullMarked
package dev.fencing.sql.syntax.dialect;

import org.jspecify.annotations.NullMarked;
