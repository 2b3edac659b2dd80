package dev.fencing.runtime;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A job just claimed.
 *
 * @param epoch the new epoch
 * @param replacedEpoch the epoch of the expired claim, if this is a takeover
 * @param dueSince its place in the queue, where the database is asked for it
 * @param schema the connection's schema, where asking for it would take a round trip
 */
record ClaimedJob(
        JobId job, long epoch, OptionalLong replacedEpoch, Optional<Instant> dueSince, Optional<String> schema) {

    /** The same job under its next claim. */
    ClaimedJob withEpoch(long next) {
        return new ClaimedJob(job, next, replacedEpoch, dueSince, schema);
    }
}
