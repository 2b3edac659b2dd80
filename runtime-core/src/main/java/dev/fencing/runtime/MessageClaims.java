package dev.fencing.runtime;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Issues fencing tokens for messages from a broker. The broker's receipt for a delivery does not show which of two
 * deliveries is newer, so each message gets a row in a job table. Its id is a key that is the same in every delivery.
 *
 * <pre>{@code
 * MessageClaims claims = MessageClaims.of(Arbiter.of(dataSource, JobTable.of("message_claims")));
 * if (claims.claim(message.key(), "worker-7", lease) instanceof MessageClaim.Claimed claimed) {
 *     keeper.run(claimed.claim(), handler);      // completes by (key, epoch)
 *     queue.acknowledge(message.receipt());      // only then
 * }
 * }</pre>
 *
 * <p>The row is kept after completion, to detect redeliveries and preserve the epoch. Delete it only when the broker
 * can no longer deliver the message.
 *
 * <p>If the result is {@code Ended}, only acknowledge the message. If it is neither that nor {@code Claimed}, another
 * worker holds the message, so do not acknowledge it.
 *
 * <p>A handler that releases its claim must also throw, so that the message is not acknowledged. With the epoch
 * predicate, use a shared counter.
 */
@CheckReturnValue
public final class MessageClaims {

    private final Arbiter arbiter;

    private MessageClaims(Arbiter arbiter) {
        this.arbiter = arbiter;
    }

    /** Uses this arbiter's table, which must need no columns beyond those of {@link JobTable}. */
    public static MessageClaims of(Arbiter arbiter) {
        return new MessageClaims(arbiter);
    }

    /**
     * Claims a message, creating its row if necessary.
     *
     * @param key an id that is the same in every delivery; not the receipt
     * @param worker recorded for diagnosis only
     * @param lease the duration of the lease; at least a millisecond
     */
    public MessageClaim claim(String key, String worker, Duration lease) throws SQLException {
        JobId job = JobId.of(key);
        Optional<Claim> claim = arbiter.claimOrCreate(job, worker, lease);
        if (claim.isPresent()) {
            return new MessageClaim.Claimed(claim.get());
        }
        return arbiter.status(job)
                .filter(arbiter.schema()::isEnded)
                .<MessageClaim>map(MessageClaim.Ended::new)
                .orElseGet(MessageClaim.Held::new);
    }
}
