package dev.fencing.runtime.internal.store;

import java.time.Duration;

/**
 * Identifies one claim of a name, as in {@code ~k3f9a0c9d4/30}. The epoch alone does not: a database that has lost
 * commits issues it again. The ticket stands in the {@link WorkerColumn}, where each statement of the holder looks for
 * it. So removing it revokes the claim.
 *
 * @param instance random, and the same for all claims of one keeper
 * @param claim random
 * @param leaseSeconds the length of the lease, rounded up, which tells other instances how often the holder renews
 */
public record Ticket(String instance, String claim, long leaseSeconds) {

    /** The number of characters in each of the two random parts. */
    public static final int PART_LENGTH = 5;

    static final String FORMAT = " ~[0-9a-z]{10}/[1-9]\\d{0,9}";

    /** Reads text that matches the {@link #FORMAT}. */
    static Ticket parse(String text) {
        String random = text.substring(" ~".length(), text.indexOf('/'));
        return new Ticket(
                random.substring(0, PART_LENGTH),
                random.substring(PART_LENGTH),
                Long.parseLong(text.substring(text.indexOf('/') + 1)));
    }

    public Duration lease() {
        return Duration.ofSeconds(leaseSeconds);
    }

    /** Returns the text with which all tickets of this instance begin. */
    String instanceText() {
        return " ~" + instance;
    }

    String text() {
        return instanceText() + claim + "/" + leaseSeconds;
    }
}
