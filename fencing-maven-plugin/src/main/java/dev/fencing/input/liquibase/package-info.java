/** Reads changelogs as Liquibase does. */
@NullMarked
package dev.fencing.input.liquibase;

import org.jspecify.annotations.NullMarked;
