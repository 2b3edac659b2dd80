/** Connections, timeouts and failures, and one class for each database. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.jdbc;

import org.jspecify.annotations.NullMarked;
