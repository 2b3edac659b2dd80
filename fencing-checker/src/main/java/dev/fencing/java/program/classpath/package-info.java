/** Describes compiled classes through the compiler's language model, for both front ends. */
@NullMarked
package dev.fencing.java.program.classpath;

import org.jspecify.annotations.NullMarked;
