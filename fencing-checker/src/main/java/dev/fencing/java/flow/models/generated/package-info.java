/** Resolves the table and column classes that jOOQ and QueryDSL generate. */
@NullMarked
package dev.fencing.java.flow.models.generated;

import org.jspecify.annotations.NullMarked;
