/** The interface between the analysis and its library models. */
@NullMarked
package dev.fencing.java.flow.models.spi;

import org.jspecify.annotations.NullMarked;
