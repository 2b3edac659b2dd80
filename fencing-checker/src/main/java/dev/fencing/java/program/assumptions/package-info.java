/** The premises that the user assumes, and the verdicts that depend on them. */
@NullMarked
package dev.fencing.java.program.assumptions;

import org.jspecify.annotations.NullMarked;
