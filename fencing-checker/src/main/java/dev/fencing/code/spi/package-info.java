/** The interface between the analysis and its library models. It is internal and may change. */
@NullMarked
package dev.fencing.code.spi;

import org.jspecify.annotations.NullMarked;
