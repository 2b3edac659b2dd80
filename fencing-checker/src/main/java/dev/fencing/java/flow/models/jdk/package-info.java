/** Models strings, lists, maps and parameter objects. */
@NullMarked
package dev.fencing.java.flow.models.jdk;

import org.jspecify.annotations.NullMarked;
