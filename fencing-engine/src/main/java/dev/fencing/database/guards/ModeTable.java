package dev.fencing.database.guards;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The table that holds the mode of each guarded table in its schema. Changing a row locks none of the application's
 * tables, whereas replacing a trigger can fail concurrent transactions.
 *
 * <p>A guard reads its row only when it is about to refuse a write. It enforces if the row or the table is missing.
 */
public final class ModeTable {

    public static final String TABLE = "fencing_guard_mode";

    private static final String DDL = """
            CREATE TABLE IF NOT EXISTS %s (
                table_name VARCHAR(128) PRIMARY KEY,
                mode       VARCHAR(8) NOT NULL CHECK (mode IN ('observe', 'enforce'))
            )""";

    private ModeTable() {}

    /** Returns one {@code UPDATE} for each schema of these tables, without a delimiter. */
    public static List<String> switches(GuardDialect dialect, List<GuardedTable> tables, GuardMode mode) {
        Map<String, String> names = tables.stream()
                .collect(Collectors.groupingBy(
                        table -> dialect.beside(table, TABLE),
                        LinkedHashMap::new,
                        Collectors.mapping(dialect::modeKey, Collectors.joining(", "))));
        return names.entrySet().stream()
                .map(each -> "UPDATE " + each.getKey() + " SET mode = '" + mode.id() + "' WHERE table_name IN ("
                        + each.getValue() + ")")
                .toList();
    }

    /** Returns the statement that creates the table, without a delimiter. */
    static String create(String name) {
        return DDL.formatted(name);
    }
}
