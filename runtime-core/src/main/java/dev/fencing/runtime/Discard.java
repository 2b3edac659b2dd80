package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Resets;
import java.sql.Connection;

/**
 * Ends the session of a connection that could not be reset, so that its next borrower inherits neither an open
 * transaction nor a setting that guards accept. For framework integrations; applications do not need it.
 */
public final class Discard {

    private Discard() {}

    /** Aborts the connection. Its owner still closes it. A failure to abort is added to {@code cause}. */
    public static void connection(Connection connection, Throwable cause) {
        Resets.discard(connection, cause);
    }
}
