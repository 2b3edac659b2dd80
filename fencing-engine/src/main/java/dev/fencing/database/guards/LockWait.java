package dev.fencing.database.guards;

/**
 * The statements that bound how long a script waits for a table. While a schema change waits behind a long transaction,
 * every later statement on that table waits behind the schema change.
 *
 * @param before sets the bound
 * @param after restores the session's own setting, because the connection may return to the application's pool
 */
public record LockWait(String before, String after) {

    public static final LockWait NONE = new LockWait("", "");

    /** The longest time for which one statement waits. */
    static final int SECONDS = 2;

    public String around(String statements) {
        return before + statements + after;
    }
}
