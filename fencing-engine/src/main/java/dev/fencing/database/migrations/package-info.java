/** Generates the Flyway or Liquibase migration that adds the lease table, the epoch columns and the guards. */
@NullMarked
package dev.fencing.database.migrations;

import org.jspecify.annotations.NullMarked;
