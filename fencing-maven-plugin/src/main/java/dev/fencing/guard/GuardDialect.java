package dev.fencing.guard;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Generates the guards for one kind of database. */
public sealed interface GuardDialect permits PostgreSqlGuards, MySqlGuards, H2Guards {

    /** The SQLSTATE of every refusal. The standard leaves class 45 to user-defined errors. */
    String SQL_STATE = "45FEN";

    /** The dialects that have guards. */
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

    /** Returns complete scripts for these tables. */
    GuardScript scripts(List<GuardedTable> tables);

    /** Returns the statements that replace a table's guards, each ending with {@link #delimiter()}. */
    String install(GuardedTable table, GuardVersion version);

    /** Returns what ends a statement of {@link #install}. */
    default String delimiter() {
        return ";";
    }

    /** Returns the statements of {@link #install} in the form that Flyway and the database's client can split. */
    default String asScript(String statements) {
        return statements;
    }

    /** Returns a table's name as SQL. */
    String tableName(GuardedTable table);

    /**
     * Returns a column's name as SQL.
     *
     * @param exact its spelling, if it was declared in quotes
     */
    String columnName(String column, Optional<String> exact);

    /** Returns the triggers that guard a table, for comparison with those in a database. */
    List<GuardTrigger> triggers(GuardedTable table, GuardVersion version);
}
