/**
 * Follows an object whose epoch is known not to come from a claim through its <em>carriers</em>: the variables, fields,
 * containers, closures and events that take it to other code.
 *
 * <p>The value analysis believes a marked epoch in an object whose origin it cannot see. That is safe only because each
 * foreign object is followed from where it is made. This package finds the expressions that may hold it, and the value
 * analysis then says whether the epoch of such an expression is presented.
 *
 * <p>The same search finds the calls that get any other object, such as a job without its proxy or a stored callback.
 */
@NullMarked
package dev.fencing.java.flow.carriers;

import org.jspecify.annotations.NullMarked;
