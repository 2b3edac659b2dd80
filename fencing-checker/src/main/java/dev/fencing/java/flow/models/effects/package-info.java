/** Models retry libraries and outgoing requests. */
@NullMarked
package dev.fencing.code.models.effects;

import org.jspecify.annotations.NullMarked;
