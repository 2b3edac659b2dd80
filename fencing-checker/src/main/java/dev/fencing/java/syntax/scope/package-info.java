/** Resolves local names and indexes the syntax of a member. */
@NullMarked
package dev.fencing.java.syntax.scope;

import org.jspecify.annotations.NullMarked;
