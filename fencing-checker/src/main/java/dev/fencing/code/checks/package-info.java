/** Turns the results of the analysis into findings. */
@NullMarked
package dev.fencing.code.checks;

import org.jspecify.annotations.NullMarked;
