/** Reads JPA and Hibernate mapping files. */
@NullMarked
package dev.fencing.input.orm;

import org.jspecify.annotations.NullMarked;
