package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;

/**
 * A claim as it was issued.
 *
 * @param deadline the end of the lease without renewals, by the local clock
 */
public record Lease(FencingToken token, Duration length, Deadline deadline) {}
