/**
 * The SQL analysis shared by the checks of fenced tables and claim tables. It parses operands, recognises the claim's
 * epoch, and works out what a condition proves about a row's epoch.
 */
@NullMarked
package dev.fencing.sql.proof;

import org.jspecify.annotations.NullMarked;
