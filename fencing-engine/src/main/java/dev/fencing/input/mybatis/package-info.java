/** Reads MyBatis and iBATIS mapper files. */
@NullMarked
package dev.fencing.input.mybatis;

import org.jspecify.annotations.NullMarked;
