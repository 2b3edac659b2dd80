/** The operators of futures and reactive publishers. */
@NullMarked
package dev.fencing.code.models.async;

import org.jspecify.annotations.NullMarked;
