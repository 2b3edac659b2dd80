package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.program.resolve.ProgramIndex.KnownField;

/**
 * Tells connections apart by where the code got them. Equal ones, other than {@link #UNKNOWN}, are the same connection.
 * Different ones may be the same too, which is why a commit on one ends what was proved on all.
 *
 * @param origin the place or the field that has given it
 */
public record ConnectionId(Kind kind, Object origin) {

    public enum Kind {
        NONE,
        UNKNOWN,
        THREAD,
        TRANSACTION,
        SESSION,
        CALLER
    }

    /** Of a value that keeps no connection, such as a template that looks one up for each statement. */
    public static final ConnectionId NONE = new ConnectionId(Kind.NONE, 0);

    /** Any connection. No transaction is ever known on it. */
    public static final ConnectionId UNKNOWN = new ConnectionId(Kind.UNKNOWN, 0);

    /** The one that Spring binds to the thread of the first method. */
    public static final ConnectionId THREAD = ofThread(0);

    /** Inside a callback that may run at any time, this stands for the connections of the code around it. */
    public static final ConnectionId CALLER = new ConnectionId(Kind.CALLER, 0);

    /** Returns the one that Spring binds to the thread of a task. */
    public static ConnectionId ofThread(int place) {
        return new ConnectionId(Kind.THREAD, place);
    }

    /** Returns the one that a library takes from the pool for one transaction. */
    public static ConnectionId ofTransaction(int place) {
        return new ConnectionId(Kind.TRANSACTION, place);
    }

    /** Returns one that the code opens itself, or gets as a parameter. */
    public static ConnectionId ofSession(int place) {
        return new ConnectionId(Kind.SESSION, place);
    }

    public static ConnectionId inField(KnownField field) {
        return new ConnectionId(Kind.SESSION, field.qualifiedName());
    }

    public boolean isNone() {
        return kind == Kind.NONE;
    }

    /** Whether it is the same session after a commit. For the other kinds, the pool may hand out another one. */
    public boolean keepsSession() {
        return kind == Kind.SESSION;
    }

    public ConnectionId or(ConnectionId fallback) {
        return isNone() ? fallback : this;
    }

    ConnectionId join(ConnectionId other) {
        return equals(other) ? this : UNKNOWN;
    }
}
