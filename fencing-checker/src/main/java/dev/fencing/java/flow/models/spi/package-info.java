/** The interface between the analysis and its library models. */
@NullMarked
package dev.fencing.code.spi;

import org.jspecify.annotations.NullMarked;
