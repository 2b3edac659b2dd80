/** Resolves the table and column classes that jOOQ and QueryDSL generate. */
@NullMarked
package dev.fencing.code.models.generated;

import org.jspecify.annotations.NullMarked;
