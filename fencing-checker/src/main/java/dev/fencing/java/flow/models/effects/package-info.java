/** Models retry libraries and outgoing requests. */
@NullMarked
package dev.fencing.java.flow.models.effects;

import org.jspecify.annotations.NullMarked;
