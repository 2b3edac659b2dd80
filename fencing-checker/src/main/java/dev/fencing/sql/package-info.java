/**
 * Splits SQL into tokens and statements, in each supported dialect.
 *
 * <p>Every function accepts any input and runs in linear time.
 */
@NullMarked
package dev.fencing.sql;

import org.jspecify.annotations.NullMarked;
