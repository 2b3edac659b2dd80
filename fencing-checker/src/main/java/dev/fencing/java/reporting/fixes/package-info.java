/** The messages and fixes for jobs, paths, entities and epochs. */
@NullMarked
package dev.fencing.java.reporting.fixes;

import org.jspecify.annotations.NullMarked;
