/** Reports on the assumptions that a program has, and finds those that would settle its errors. */
@NullMarked
package dev.fencing.java.claims.assumed;

import org.jspecify.annotations.NullMarked;
