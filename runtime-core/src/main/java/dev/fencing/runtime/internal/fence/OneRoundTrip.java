package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.fence.CountingWrite.Part;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;

/**
 * Marks a transaction, sends a job's write, checks the claim and commits, all in one string. The server skips the rest
 * after an error, so the mark and the check are made to fail unless all is well. Thread-safe.
 */
final class OneRoundTrip {

    /** The texts by which these two errors are told from the application's, which no data can contain. */
    private static final String UNSUITABLE = "fencing_needs_more_round_trips_" + UUID.randomUUID();

    private static final String LOST = "fencing_claim_lost_" + UUID.randomUUID();

    /** The pools whose sessions have another isolation level or cannot lock the job's row. Each fails only once. */
    private static final Set<Object> UNSUITABLE_POOLS =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private final HeldClaim claim;
    private final Part mark;
    private final Part check;

    OneRoundTrip(HeldClaim claim) {
        this.claim = claim;
        Sessions.Inline inline = claim.sessions()
                .inlineMark(claim.mark(), NetworkTimeout.seconds(claim.state().lease()))
                .orElseThrow();
        this.mark = new Part("BEGIN;" + require("suitable", inline.query(), UNSUITABLE), inline.parameters());
        this.check = new Part(
                require("count(*) = 1", claim.statements().sql(JobStatements.SHARE), LOST) + ";COMMIT",
                List.of(claim.statements().parameters(claim.token())));
    }

    /** Returns false if the write has not run, and needs a transaction of the usual kind. */
    boolean send(Session session, CountingWrite write) throws SQLException {
        Object pool = session.source().isPresent() ? session.source().get() : session.connection();
        claim.execution().orElseThrow().throwIfCancelled();
        // The usual check also renews a lease whose renewals are blocked.
        if (!claim.isRunning()
                || claim.state().mayHaveExpired()
                || claim.state().blockedRenewal().isPresent()
                || UNSUITABLE_POOLS.contains(pool)) {
            return false;
        }
        Runnable untrack = claim.state().trackMarked();
        try {
            write.send(session, mark, check);
            return true;
        } catch (SQLException failure) {
            if (mentions(failure, UNSUITABLE) && !session.isAbandoned()) {
                UNSUITABLE_POOLS.add(pool);
                return false;
            }
            throw explain(session, failure);
        } finally {
            untrack.run();
            if (claim.state().mayHaveExpired()) {
                session.reset(() -> claim.sessions().passGate(session.connection(), claim.mark()));
            }
        }
    }

    private SQLException explain(Session session, SQLException failure) throws SQLException {
        if (mentions(failure, LOST)) {
            if (session.isAbandoned()) {
                claim.confirmAside();
            } else {
                claim.confirm(session.connection());
            }
            return new SQLTransactionRollbackException("the claim could not be checked; try again", "40000", failure);
        }
        boolean hasSurvived = !session.isAbandoned() && !session.connection().isClosed();
        if (hasSurvived || !Failures.mayHaveTakenEffect(failure)) {
            return failure;
        }
        // The transaction's id would have come with the answer, so the server cannot be asked what became of it.
        session.abandon(failure);
        if (Failures.isSessionEnded(failure)) {
            try {
                claim.throwIfLost();
                claim.confirmAside();
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
        }
        return InternalAccess.outcomeUnknown(claim.token(), failure);
    }

    private static boolean mentions(SQLException failure, String text) {
        return String.valueOf(failure.getMessage()).contains(text);
    }

    /** Returns a query that fails with the text unless the condition holds. */
    private static String require(String condition, String query, String text) {
        return "SELECT CAST(CASE WHEN " + condition + " THEN '1' ELSE '" + text + "' END AS int) FROM (" + query
                + ") AS fencing";
    }
}
