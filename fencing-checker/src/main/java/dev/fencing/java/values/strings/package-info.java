/**
 * Evaluates Java string expressions (constants, concatenations, builders, formats) to SQL text, with holes for values
 * computed at run time.
 *
 * <p>It depends on no Java parser, so both front ends produce the same SQL.
 */
@NullMarked
package dev.fencing.java.values.strings;

import org.jspecify.annotations.NullMarked;
