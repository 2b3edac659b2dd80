/** Describes which library methods execute SQL and how they bind values, in one file per library. */
@NullMarked
package dev.fencing.java.libraries;

import org.jspecify.annotations.NullMarked;
