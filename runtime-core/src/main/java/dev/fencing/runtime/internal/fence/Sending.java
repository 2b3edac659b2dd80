package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.fence.SqlShape.Wrapping;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Trait;

/** The ways to send a call with which a job may write. {@link #choose} picks one, and {@link JobWrites} follows it. */
public enum Sending {
    /** Fences the open transaction, whose commit the wrapper will see. */
    IN_TRANSACTION,
    /** As {@link #IN_TRANSACTION}, but marks the transaction after the call, which must precede its snapshot. */
    BEFORE_THE_MARK,
    /** Gives a statement of auto-commit mode a fenced transaction of its own. */
    OWN_TRANSACTION,
    /** Marks the session, checks the claim, and sends the call as it is. */
    MARKED_SESSION,
    /** Locks the claim in the open transaction first. That protects the call up to its first commit. */
    LOCKED_FIRST,
    /** As {@link #LOCKED_FIRST}, in a transaction of its own. */
    LOCKED_FIRST_IN_OWN_TRANSACTION,
    /** Sends a call that changes no rows, and that would fail in a transaction. */
    UNFENCED,
    /** The call cannot be both fenced and unchanged. */
    REFUSED;

    /** How the driver runs the call. */
    public enum Form {
        SINGLE,
        /** It has a fetch size, so the driver may leave rows on the server. */
        FETCHED_IN_PARTS,
        /** Its statements commit one by one or in groups in auto-commit mode. */
        BATCH
    }

    /** What would become of a statement that is sent now. */
    public enum Mode {
        IN_TRANSACTION,
        AUTO_COMMIT,
        /** As {@link #AUTO_COMMIT}, on a connection that JDBC has declared read-only. */
        AUTO_COMMIT_READ_ONLY,
        /** SQL has turned auto-commit on behind the driver's back, so the driver cannot begin a transaction. */
        AUTO_COMMIT_BY_SQL
    }

    /**
     * Returns the way for a call. It asks the database nothing.
     *
     * @param canMarkSession true until an attempt has shown otherwise, as behind PgBouncer
     */
    public static Sending choose(
            StatementKind kind, Wrapping wrapping, Form form, Mode mode, boolean canMarkSession, Dialect dialect) {
        return mode == Mode.IN_TRANSACTION
                ? inTransaction(kind, wrapping, canMarkSession, dialect)
                : inAutoCommit(kind, wrapping, form, mode, canMarkSession, dialect);
    }

    private static Sending inTransaction(
            StatementKind kind, Wrapping wrapping, boolean canMarkSession, Dialect dialect) {
        if (kind.cannotCommit(dialect)) {
            return IN_TRANSACTION;
        }
        if (wrapping == Wrapping.MUST_COME_FIRST && dialect.has(Trait.SNAPSHOT_AT_FIRST_QUERY)) {
            return BEFORE_THE_MARK;
        }
        if (canMarkSession) {
            return MARKED_SESSION;
        }
        // A database with implicit commits cannot be kept from committing within a call. The manual lists that limit.
        Wrapping unfenceable = dialect.has(Trait.IMPLICIT_COMMITS) ? Wrapping.LEAVES_OPEN : Wrapping.ENDS_EARLY;
        return wrapping == unfenceable ? REFUSED : LOCKED_FIRST;
    }

    private static Sending inAutoCommit(
            StatementKind kind, Wrapping wrapping, Form form, Mode mode, boolean canMarkSession, Dialect dialect) {
        if (kind.isPlain() && isUnchangedByTransaction(kind, form, mode, dialect)) {
            return OWN_TRANSACTION;
        }
        if (canMarkSession) {
            return MARKED_SESSION;
        }
        if (wrapping == Wrapping.NEEDLESS) {
            return UNFENCED;
        }
        if (mode == Mode.AUTO_COMMIT_BY_SQL
                || wrapping == Wrapping.LEAVES_OPEN
                || (wrapping == Wrapping.ENDS_EARLY && !dialect.has(Trait.IMPLICIT_COMMITS))) {
            return REFUSED;
        }
        return kind.cannotCommit(dialect) ? OWN_TRANSACTION : LOCKED_FIRST_IN_OWN_TRANSACTION;
    }

    private static boolean isUnchangedByTransaction(StatementKind kind, Form form, Mode mode, Dialect dialect) {
        boolean streams = form == Form.FETCHED_IN_PARTS
                && kind == StatementKind.QUERY
                && dialect.has(Trait.STREAMS_IN_AUTO_COMMIT);
        return mode == Mode.AUTO_COMMIT && form != Form.BATCH && !streams;
    }
}
