/** What the analysis knows and records about one member. */
@NullMarked
package dev.fencing.code.state;

import org.jspecify.annotations.NullMarked;
