/**
 * The baseline file, its entries, and the occurrences of findings that they accept. javac, the build plugins and the
 * command line share it.
 */
@NullMarked
package dev.fencing.baseline;

import org.jspecify.annotations.NullMarked;
