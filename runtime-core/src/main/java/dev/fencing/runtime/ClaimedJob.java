package dev.fencing.runtime;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A job that has just been claimed.
 *
 * @param epoch the new epoch
 * @param replacedEpoch the epoch of the expired claim, if this is a takeover
 * @param dueSince the job's due time, if the claim statement returns it
 * @param schema the connection's schema, if the claim statement returns it to save a round trip
 */
record ClaimedJob(
        JobId job, long epoch, OptionalLong replacedEpoch, Optional<Instant> dueSince, Optional<String> schema) {

    /** Returns a copy with another epoch. */
    ClaimedJob withEpoch(long next) {
        return new ClaimedJob(job, next, replacedEpoch, dueSince, schema);
    }
}
