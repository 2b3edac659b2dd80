package dev.fencing.database.guards;

import dev.fencing.sql.tables.TableName;

/** Names a table's triggers and functions within the database's length limit. */
final class GuardName {

    static final String PREFIX = "fencing_guard_";

    private GuardName() {}

    /**
     * Returns the name of a guard's trigger or function, such as {@code fencing_guard_stock_update}.
     *
     * @param maxLength the maximum length; a longer name is shortened and ends in a hash, to keep it unique
     */
    static String of(TableName table, String suffix, int maxLength) {
        String name = PREFIX + table.name() + suffix;
        if (name.length() <= maxLength) {
            return name;
        }
        String hash = "_" + Integer.toHexString(name.hashCode());
        return name.substring(0, maxLength - hash.length()) + hash;
    }
}
