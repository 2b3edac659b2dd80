/**
 * Claims jobs, renews leases and fences writes, so that a stale worker cannot overwrite newer data. Requires only JDBC.
 *
 * <p>In Spring, annotate the job with {@code @FencedJob}, and use {@link dev.fencing.runtime.CurrentJob} inside it.
 * Without Spring, start with {@link dev.fencing.runtime.NamedLeases} and {@link dev.fencing.runtime.FencingDataSource}.
 * For a queue of jobs, use {@link dev.fencing.runtime.Arbiter} and {@link dev.fencing.runtime.LeaseKeeper} directly.
 */
@NullMarked
package dev.fencing.runtime;

import org.jspecify.annotations.NullMarked;
