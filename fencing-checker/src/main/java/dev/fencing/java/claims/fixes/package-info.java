/** Fits the fix of a finding to the code of its worker, and links it to its cause. No verdict depends on that. */
@NullMarked
package dev.fencing.java.claims.fixes;

import org.jspecify.annotations.NullMarked;
