/** Changes to managed entities. */
@NullMarked
package dev.fencing.java.jobs.entities;

import org.jspecify.annotations.NullMarked;
