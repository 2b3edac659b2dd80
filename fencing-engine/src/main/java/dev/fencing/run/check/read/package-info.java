/** Reads the modules of a build, groups them into programs, and collects the tables that they declare. */
@NullMarked
package dev.fencing.run.check.read;

import org.jspecify.annotations.NullMarked;
