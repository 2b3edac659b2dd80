/** Connects MyBatis's mapper files and JPA's mapping files to the Java sources. */
@NullMarked
package dev.fencing.java.checks.mappers;

import org.jspecify.annotations.NullMarked;
