/** The messages and fixes for jobs, paths and entities. */
@NullMarked
package dev.fencing.java.reporting.fixes;

import org.jspecify.annotations.NullMarked;
