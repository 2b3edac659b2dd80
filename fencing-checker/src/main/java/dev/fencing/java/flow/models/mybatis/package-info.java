/** Models MyBatis, MyBatis-Plus and MyBatis Dynamic SQL. */
@NullMarked
package dev.fencing.java.flow.models.mybatis;

import org.jspecify.annotations.NullMarked;
