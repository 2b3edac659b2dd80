/** Changes to managed entities, and the contexts in which code runs. */
@NullMarked
package dev.fencing.code.entity;

import org.jspecify.annotations.NullMarked;
