/** Models MyBatis, MyBatis-Plus and MyBatis Dynamic SQL. */
@NullMarked
package dev.fencing.code.models.mybatis;

import org.jspecify.annotations.NullMarked;
