/** The operators of futures and reactive publishers. */
@NullMarked
package dev.fencing.java.flow.models.async;

import org.jspecify.annotations.NullMarked;
