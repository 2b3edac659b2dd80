/** Models the libraries that prepare, bind and execute SQL strings. */
@NullMarked
package dev.fencing.java.flow.models.jdbc;

import org.jspecify.annotations.NullMarked;
