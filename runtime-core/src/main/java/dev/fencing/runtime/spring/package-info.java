/**
 * Fenced transactions on Spring's transaction managers. Needs {@code spring-jdbc}; locked loads also need Hibernate.
 */
@NullMarked
package dev.fencing.runtime.spring;

import org.jspecify.annotations.NullMarked;
