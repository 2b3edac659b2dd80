/**
 * Decompiles Kotlin's class files to Java source, which only the analysis reads. What is peculiar to Kotlin's bytecode
 * is undone here, so that the analysis need not know the language.
 */
@NullMarked
package dev.fencing.java.program.kotlin;

import org.jspecify.annotations.NullMarked;
