package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;

/**
 * A claim as it was issued.
 *
 * @param deadline the end of the lease without renewals, by the local clock
 * @param queue where the next claim is to look if it follows this one directly
 */
public record Lease(FencingToken token, Duration length, Deadline deadline, Claimer.Queue queue) {}
