/** Expands MyBatis dynamic SQL, from mapper files and annotations, into its variants. */
@NullMarked
package dev.fencing.mapper;

import org.jspecify.annotations.NullMarked;
