package dev.fencing.database.guards;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Generates the guards for one database product, such as PostgreSQL. */
public sealed interface GuardDialect permits PostgreSqlGuards, MySqlGuards, H2Guards {

    /** The SQLSTATE of the error that a guard raises. The SQL standard leaves class 45 to user-defined errors. */
    String SQL_STATE = "45FEN";

    /** The values of {@code fencing.dialect} for which guards can be generated. */
    List<String> IDS = List.of("postgresql", "mysql", "mariadb", "h2");

    /**
     * Returns the generator for a dialect.
     *
     * @param id a value of {@code fencing.dialect}
     * @throws IllegalArgumentException if the dialect has no guards
     */
    static GuardDialect named(String id) {
        return switch (id.strip().toLowerCase(Locale.ROOT)) {
            case "postgresql" -> new PostgreSqlGuards();
            case "mysql", "mariadb" -> new MySqlGuards();
            case "h2" -> new H2Guards();
            default -> throw new IllegalArgumentException(id);
        };
    }

    /** Returns the script that installs the guards of these tables in a mode, and the script that removes them. */
    default GuardScript scripts(List<GuardedTable> tables, GuardMode mode) {
        LockWait wait = lockWait(tables, true, delimiter());
        String install = createTables(tables)
                + tables.stream().map(table -> addMode(table, mode)).collect(Collectors.joining())
                + ModeTable.switches(this, tables, mode).stream()
                        .map(update -> "\n" + update + delimiter() + "\n")
                        .collect(Collectors.joining())
                + tables.stream()
                        .map(table -> install(table, GuardVersion.CURRENT))
                        .collect(Collectors.joining());
        // An undo script also runs when a table is gone, so it cannot lock the tables by name.
        return new GuardScript(
                GuardScript.header(product()) + asScript(wait.around(install)),
                "-- Removes the guards.\n" + lockWait(List.of(), true, ";").around(undo(tables)));
    }

    /** Returns the name of the database product. */
    String product();

    /** Returns the statements that drop the guards of these tables, each ending with a semicolon. */
    String undo(List<GuardedTable> tables);

    /**
     * Returns the statements that bound a script's wait for these tables.
     *
     * @param exclusive whether the script drops a trigger or adds a column, and does not only create triggers
     * @param delimiter what ends a statement at that place in the script
     */
    LockWait lockWait(List<GuardedTable> tables, boolean exclusive, String delimiter);

    /**
     * Returns the statements that create {@link ModeTable} and {@link ObservedWrites} in a table's schema, unless they
     * exist.
     */
    String createTables(GuardedTable table);

    /** Returns the same for the schemas of several tables. */
    default String createTables(List<GuardedTable> tables) {
        return tables.stream().map(this::createTables).distinct().collect(Collectors.joining());
    }

    /** Returns the statement that gives a table a row in {@link ModeTable}, unless it has one. */
    String addMode(GuardedTable table, GuardMode mode);

    /** Returns the key of that row as a string literal. */
    default String modeKey(GuardedTable table) {
        return "'" + table.name().name().replace("'", "''") + "'";
    }

    /** Returns the name of one of Fencing's tables in the schema of a guarded table, as SQL. */
    String beside(GuardedTable table, String name);

    /**
     * Returns the statements that turn intact {@link GuardVersion#ENFORCING} or {@link GuardVersion#OBSERVING} guards
     * into current ones without locking the table, or empty if the triggers have to be replaced for that.
     */
    default Optional<String> upgrade(GuardedTable table) {
        return Optional.empty();
    }

    /**
     * Returns the statements that replace a table's guards: they drop any existing guard triggers and create new ones.
     * Each statement ends with {@link #delimiter()}.
     */
    String install(GuardedTable table, GuardVersion version);

    /** Returns the delimiter that ends each statement of {@link #install}. */
    default String delimiter() {
        return ";";
    }

    /**
     * Wraps the result of {@link #install} so that Flyway and the database's command-line client can split it into
     * statements. For MySQL, this adds {@code DELIMITER} commands.
     */
    default String asScript(String statements) {
        return statements;
    }

    /** Returns a table's name as it is written in this dialect's SQL, with its schema and any quotes. */
    String tableName(GuardedTable table);

    /**
     * Returns a column's name as it is written in this dialect's SQL.
     *
     * @param exact the case-sensitive name, if the user declared the column in quotes
     */
    String columnName(String column, Optional<String> exact);

    /**
     * Returns the triggers that {@link #install} creates, so that they can be compared with those in a live database.
     */
    List<GuardTrigger> triggers(GuardedTable table, GuardVersion version);
}
