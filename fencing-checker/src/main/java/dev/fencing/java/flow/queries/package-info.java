/**
 * Reads the SQL that a method declares in an annotation or in a mapper file, and binds the method's parameters to it.
 */
@NullMarked
package dev.fencing.java.flow.queries;

import org.jspecify.annotations.NullMarked;
