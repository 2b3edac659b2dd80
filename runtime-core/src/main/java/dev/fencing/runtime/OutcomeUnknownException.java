package dev.fencing.runtime;

import java.sql.SQLNonTransientException;

/**
 * Thrown when the answer to a commit was lost and the database does not show whether it took effect. Repeat the work
 * only if it is idempotent, or after reading what it would have written. The SQLSTATE is 08007.
 *
 * <p>PostgreSQL can tell, except after a crash or failover. Other databases can tell only if the transaction also ended
 * the job. So on MySQL and MariaDB, a worker that is paused inside {@code commit()} and taken over can get this
 * exception instead of {@code FencedOutException}. {@code completeOnCommit()} avoids that, except with a minimum
 * interval.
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
