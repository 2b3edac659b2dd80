/** What the analysis knows and records about one member. */
@NullMarked
package dev.fencing.java.flow.state;

import org.jspecify.annotations.NullMarked;
