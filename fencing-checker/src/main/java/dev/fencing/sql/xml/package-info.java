/** XML elements and their text, with source positions. */
@NullMarked
package dev.fencing.sql.xml;

import org.jspecify.annotations.NullMarked;
