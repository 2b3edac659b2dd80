/** Expands MyBatis dynamic SQL, from mapper files and annotations, into its variants. */
@NullMarked
package dev.fencing.sql.mybatis;

import org.jspecify.annotations.NullMarked;
