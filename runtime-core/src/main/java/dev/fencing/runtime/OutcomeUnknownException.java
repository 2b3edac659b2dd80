package dev.fencing.runtime;

import java.sql.SQLNonTransientException;

/**
 * Thrown when the answer to a commit was lost and the database does not show whether it took effect. Repeat the work
 * only if it is idempotent, or after reading what it would have written. The SQLSTATE is 08007.
 */
public final class OutcomeUnknownException extends SQLNonTransientException {

    private static final long serialVersionUID = 1L;

    OutcomeUnknownException(FencingToken token, Throwable cause) {
        super(
                "outcome unknown: the answer to a commit of " + token
                        + " was lost, and it may have taken effect. Check before repeating the work.",
                "08007",
                cause);
    }
}
