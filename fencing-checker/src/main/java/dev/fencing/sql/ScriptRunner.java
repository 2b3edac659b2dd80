package dev.fencing.sql;

/**
 * What a tool does to a script before the database sees it.
 *
 * @param stripsComments whether it removes comments by its own rules: any two dashes begin one, and they do not nest
 * @param splitsAtMarkers whether a line with only {@code GO} or {@code /} ends a statement on every database
 */
public record ScriptRunner(boolean stripsComments, boolean splitsAtMarkers) {

    /** The database's own client, or a tool that follows its rules, such as Flyway. */
    public static final ScriptRunner CLIENT = new ScriptRunner(false, false);

    public static final ScriptRunner SPRING = new ScriptRunner(true, false);
}
