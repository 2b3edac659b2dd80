/** Maps entities, records and mapper methods to tables and statements. */
@NullMarked
package dev.fencing.code.mapping;

import org.jspecify.annotations.NullMarked;
