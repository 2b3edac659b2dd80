/** Evaluates the commands and variables of psql, PostgreSQL's client. */
@NullMarked
package dev.fencing.sql.syntax.psql;

import org.jspecify.annotations.NullMarked;
