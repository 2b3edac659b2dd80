/** Checks the mapping of entities, and finds their writes. */
@NullMarked
package dev.fencing.java.checks.entities;

import org.jspecify.annotations.NullMarked;
