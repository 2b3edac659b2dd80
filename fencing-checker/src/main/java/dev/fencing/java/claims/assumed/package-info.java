/** Reports on the assumptions that a program has, and finds those that would settle its errors. */
@NullMarked
package dev.fencing.code.checks.assumed;

import org.jspecify.annotations.NullMarked;
