package dev.fencing.guard;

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
     * @throws UnguardedDialectException if the dialect has no guards
     */
    static GuardDialect named(String id) {
        return switch (id.strip().toLowerCase(Locale.ROOT)) {
            case "postgresql" -> new PostgreSqlGuards();
            case "mysql", "mariadb" -> new MySqlGuards();
            case "h2" -> new H2Guards();
            default -> throw new UnguardedDialectException(id);
        };
    }

    /** Returns the script that installs the guards of these tables, and the script that removes them. */
    default GuardScript scripts(List<GuardedTable> tables) {
        return scripts(tables, GuardMode.ENFORCE);
    }

    /** Returns the same for guards in the given mode. */
    default GuardScript scripts(List<GuardedTable> tables, GuardMode mode) {
        LockWait wait = lockWait(tables, true, delimiter());
        String install = (mode == GuardMode.OBSERVE ? createRecords(tables) : "")
                + tables.stream().map(table -> install(table, mode.version())).collect(Collectors.joining());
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

    /** Returns the statements that create {@link ObservedWrites} in a table's schema, unless it exists. */
    String createRecords(GuardedTable table);

    /** Returns the same for the schemas of several tables. */
    default String createRecords(List<GuardedTable> tables) {
        return tables.stream().map(this::createRecords).distinct().collect(Collectors.joining());
    }

    /**
     * Returns the statements that put intact guards into another mode without locking the table, or empty if the
     * triggers have to be replaced for that.
     */
    default Optional<String> switchTo(GuardedTable table, GuardMode mode) {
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
