/** Maps entities, records and mapper methods to tables and statements. */
@NullMarked
package dev.fencing.code.models.mapping;

import org.jspecify.annotations.NullMarked;
