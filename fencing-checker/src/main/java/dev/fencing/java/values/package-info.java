/** The abstract values of the analysis: strings, statements under construction, bindings and write results. */
@NullMarked
package dev.fencing.code.value;

import org.jspecify.annotations.NullMarked;
