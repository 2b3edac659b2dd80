/** The baseline file and the fingerprints of findings, shared by javac, the Maven plugin and the command line. */
@NullMarked
package dev.fencing.baseline;

import org.jspecify.annotations.NullMarked;
