package dev.fencing.database.migrations;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/**
 * The mode that the user asked for.
 *
 * @param tables the tables to which it applies; all if the list is empty
 * @param wantsGuards false if the migration is to add and change no guard, and to drop only those that refuse requests
 */
public record ModeChoice(Optional<GuardMode> mode, List<TableName> tables, boolean wantsGuards) {

    /** Existing guards keep their mode, and new ones enforce. */
    public static final ModeChoice NONE = new ModeChoice(Optional.empty(), List.of(), true);

    public static final ModeChoice WITHOUT_GUARDS = new ModeChoice(Optional.empty(), List.of(), false);

    public ModeChoice {
        tables = List.copyOf(tables);
    }

    Optional<GuardMode> of(TableName table) {
        return mode.filter(any -> tables.isEmpty() || tables.stream().anyMatch(table::matches));
    }
}
