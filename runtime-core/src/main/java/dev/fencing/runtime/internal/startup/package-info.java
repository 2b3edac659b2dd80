/** Checks of the database at startup. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.startup;

import org.jspecify.annotations.NullMarked;
