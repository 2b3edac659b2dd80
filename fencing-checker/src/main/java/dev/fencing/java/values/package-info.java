/** The abstract values of the analysis: strings, statements under construction, bindings and write results. */
@NullMarked
package dev.fencing.java.values;

import org.jspecify.annotations.NullMarked;
