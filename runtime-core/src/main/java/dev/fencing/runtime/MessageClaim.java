package dev.fencing.runtime;

/** The result of claiming a message. */
@CheckReturnValue
public sealed interface MessageClaim {

    /** The message was claimed. Acknowledge it to the broker only after {@link Arbiter#complete} is accepted. */
    record Claimed(Claim claim) implements MessageClaim {}

    /** Another worker holds the message. Do not process or acknowledge it. */
    record Held() implements MessageClaim {}

    /**
     * The message is a redelivery and was already processed. Acknowledge it to the broker.
     *
     * @param status its final status
     */
    record Ended(String status) implements MessageClaim {}
}
