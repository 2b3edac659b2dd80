/** The SQL of job and lease tables. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.store;

import org.jspecify.annotations.NullMarked;
