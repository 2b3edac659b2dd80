/** Changes to managed entities, and the Spring transactions in which they happen. */
@NullMarked
package dev.fencing.code.entity;

import org.jspecify.annotations.NullMarked;
