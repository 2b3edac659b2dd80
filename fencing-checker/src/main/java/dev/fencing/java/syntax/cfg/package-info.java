/** Control-flow graphs over the syntax tree, and the fixed-point solver that every analysis uses. */
@NullMarked
package dev.fencing.java.syntax.cfg;

import org.jspecify.annotations.NullMarked;
