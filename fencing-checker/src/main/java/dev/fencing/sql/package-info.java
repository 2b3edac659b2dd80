/**
 * The values that the whole SQL analysis shares: text with source positions, tokens and dialects.
 *
 * <p>Every function in this package and under {@code syntax} accepts any input and runs in linear time.
 */
@NullMarked
package dev.fencing.sql;

import org.jspecify.annotations.NullMarked;
