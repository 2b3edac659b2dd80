/** The keeper's renewals, and the connections that they use. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.renewal;

import org.jspecify.annotations.NullMarked;
