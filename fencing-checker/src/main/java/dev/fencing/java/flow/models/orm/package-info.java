/** Models the writes and queries that persistence libraries generate. */
@NullMarked
package dev.fencing.code.models.orm;

import org.jspecify.annotations.NullMarked;
