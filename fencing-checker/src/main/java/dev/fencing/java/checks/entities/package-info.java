/** Checks the mapping of entities, and finds their writes. */
@NullMarked
package dev.fencing.code.checks.entities;

import org.jspecify.annotations.NullMarked;
