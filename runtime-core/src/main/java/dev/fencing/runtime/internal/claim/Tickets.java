package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.internal.store.Ticket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Draws the tickets of one keeper, which counts as one instance of the application. Thread-safe. */
public final class Tickets {

    private final SecureRandom random = new SecureRandom();
    private @Nullable String instance;

    /** It is drawn on first use, so that processes which are restored from one checkpoint differ. */
    public synchronized String instance() {
        if (instance == null) {
            instance = draw();
        }
        return instance;
    }

    Ticket next(Duration lease) {
        return new Ticket(instance(), draw(), lease.minusNanos(1).toSeconds() + 1);
    }

    /** There are no capitals, because a column may compare text without regard to case. */
    private String draw() {
        return random.ints(Ticket.PART_LENGTH, 0, Character.MAX_RADIX)
                .mapToObj(digit -> Integer.toString(digit, Character.MAX_RADIX))
                .collect(Collectors.joining());
    }
}
