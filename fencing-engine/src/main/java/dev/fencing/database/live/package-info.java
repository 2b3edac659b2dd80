/** Reads a live database over JDBC and reconstructs its DDL, which is then checked like any other SQL. */
@NullMarked
package dev.fencing.database.live;

import org.jspecify.annotations.NullMarked;
