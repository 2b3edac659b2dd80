/** The command line, packaged as the executable jar with the classifier {@code cli}. */
@NullMarked
package dev.fencing.cli;

import org.jspecify.annotations.NullMarked;
