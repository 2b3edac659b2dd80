/** The Java syntax tree that both the javac and the JavaParser front end produce, so that they share one analysis. */
@NullMarked
package dev.fencing.code.tree;

import org.jspecify.annotations.NullMarked;
