/** Reads Liquibase changelogs and converts their changeSets to SQL, in the order in which Liquibase runs them. */
@NullMarked
package dev.fencing.input.liquibase;

import org.jspecify.annotations.NullMarked;
