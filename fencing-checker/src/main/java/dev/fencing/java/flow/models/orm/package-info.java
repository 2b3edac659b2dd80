/** Models the writes and queries that persistence libraries generate. */
@NullMarked
package dev.fencing.java.flow.models.orm;

import org.jspecify.annotations.NullMarked;
