/** Parsers for text, XML, YAML and properties files that keep source positions. */
@NullMarked
package dev.fencing.input.format;

import org.jspecify.annotations.NullMarked;
