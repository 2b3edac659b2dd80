package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.store.ClaimMark;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The sessions of a claim on H2, which cannot be ended. */
record H2Sessions(Dialect dialect) implements Sessions {

    /**
     * Only presents the epoch to guards. H2 has no advisory locks with which to mark the session, and its
     * {@code LOCK_TIMEOUT} already limits every lock wait.
     */
    @Override
    public Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds, int depth) throws SQLException {
        return new PresentedOnly(connection, dialect, claim.epoch(), true).again();
    }

    /** Returns all other sessions with uncommitted changes. H2 shows other sessions only to an administrator. */
    @Override
    public List<Long> blockingSessions(Connection connection, ClaimMark claim) throws SQLException {
        return Jdbc.numbers(
                connection,
                "SELECT SESSION_ID FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID <> SESSION_ID() AND CONTAINS_UNCOMMITTED");
    }

    @Override
    public boolean canEnd() {
        return false;
    }
}
