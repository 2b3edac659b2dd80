/** The baseline file and its matching with findings, shared by javac, the Maven plugin and the command line. */
@NullMarked
package dev.fencing.baseline;

import org.jspecify.annotations.NullMarked;
