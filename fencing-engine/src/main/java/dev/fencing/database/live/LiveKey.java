package dev.fencing.database.live;

import java.util.List;

/**
 * A foreign key of a live table.
 *
 * @param parent the referenced table, quoted and with its schema
 * @param onDelete the {@code ON DELETE} action, such as {@code CASCADE}; empty if deleting a referenced row fails
 * @param onUpdate the {@code ON UPDATE} action; empty if changing a referenced key fails
 */
record LiveKey(
        String name,
        List<String> columns,
        String parent,
        List<String> parentColumns,
        String onDelete,
        String onUpdate) {

    LiveKey {
        columns = List.copyOf(columns);
        parentColumns = List.copyOf(parentColumns);
    }

    String ddl(String quote) {
        return "CONSTRAINT " + LiveColumn.quoted(name, quote) + " FOREIGN KEY (" + list(columns, quote)
                + ") REFERENCES " + parent + " (" + list(parentColumns, quote) + ")"
                + (onDelete.isEmpty() ? "" : " ON DELETE " + onDelete)
                + (onUpdate.isEmpty() ? "" : " ON UPDATE " + onUpdate);
    }

    private static String list(List<String> names, String quote) {
        return String.join(
                ", ", names.stream().map(n -> LiveColumn.quoted(n, quote)).toList());
    }
}
