/** Maps entities, records and mapper methods to tables and statements. */
@NullMarked
package dev.fencing.java.program.mapping;

import org.jspecify.annotations.NullMarked;
