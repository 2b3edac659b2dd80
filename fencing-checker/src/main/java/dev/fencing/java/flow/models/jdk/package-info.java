/** Models strings, lists, maps and parameter objects. */
@NullMarked
package dev.fencing.code.models.jdk;

import org.jspecify.annotations.NullMarked;
