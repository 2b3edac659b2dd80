/** The Java syntax tree that both the javac and the JavaParser front end produce, so that they share one analysis. */
@NullMarked
package dev.fencing.java.syntax.tree;

import org.jspecify.annotations.NullMarked;
