package dev.fencing.database.guards;

import java.util.Locale;

/** A change to a row that fires a trigger. */
enum RowEvent {
    INSERT,
    UPDATE,
    DELETE;

    String suffix() {
        return "_" + name().toLowerCase(Locale.ROOT);
    }
}
