/** Follows a rejected write through a method: is its result tested, and what executes afterwards? */
@NullMarked
package dev.fencing.java.flow.results;

import org.jspecify.annotations.NullMarked;
