/** Changes to managed entities. */
@NullMarked
package dev.fencing.code.entity;

import org.jspecify.annotations.NullMarked;
