/** Follows a rejected write through a method: is its result tested, and what executes afterwards? */
@NullMarked
package dev.fencing.code.results;

import org.jspecify.annotations.NullMarked;
