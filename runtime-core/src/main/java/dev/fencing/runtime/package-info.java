/**
 * Claims jobs, renews leases and fences writes, so that a stale worker cannot overwrite newer data. Requires only JDBC.
 *
 * <p>Start with {@link dev.fencing.runtime.Arbiter} and {@link dev.fencing.runtime.LeaseKeeper}.
 */
@NullMarked
package dev.fencing.runtime;

import org.jspecify.annotations.NullMarked;
