package dev.fencing.database.migrations;

import dev.fencing.input.config.Setting;
import java.util.Optional;
import java.util.regex.Pattern;

/** The table of the runtime's named leases. A test compares it with the DDL in the runtime's jar. */
public final class LeaseTable {

    public static final String DEFAULT_NAME = "fencing_lease";

    /** It may exist although no migration creates it, or remain from a migration that MySQL could not roll back. */
    private static final String DDL = """
            CREATE TABLE IF NOT EXISTS %s (
                id               VARCHAR(200)%s PRIMARY KEY,
                status           VARCHAR(16) NOT NULL,
                run_at           %s NOT NULL%s,
                lease_epoch      BIGINT DEFAULT 0 NOT NULL,
                lease_expires_at %3$s NULL,
                worker           VARCHAR(100)
            )""";

    /** MySQL has no {@code IF NOT EXISTS} for an index, and a migration that failed there is run again. */
    private static final String UNLESS_INDEXED = """
            SET @fencing_index = IF(EXISTS (SELECT 1 FROM information_schema.statistics
                    WHERE table_schema = %s AND table_name = '%s' AND index_name = '%s'),
                'DO 0', '%s');
            PREPARE fencing_index FROM @fencing_index;
            EXECUTE fencing_index;
            DEALLOCATE PREPARE fencing_index""";

    private static final String PART = "(?:[A-Za-z_]\\w*+|\"[\\w -]++\"|`[\\w -]++`)";
    private static final Pattern NAME = Pattern.compile(PART + "(?:\\." + PART + ")?");

    private LeaseTable() {}

    /** Returns the name that {@code fencing.runtime.lease-table} gives the table, or else its default name. */
    public static String name(Optional<Setting> setting) {
        return setting.map(Setting::withDefaults).orElse(DEFAULT_NAME);
    }

    /** Whether a text is a table's name, with an optional schema and optional quotes, and nothing else. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Returns the name of the index with which the runtime finds the leases that are held, without a schema. */
    static String indexName(String table) {
        String name = last(table);
        return isQuoted(name) ? name.substring(0, name.length() - 1) + "_held" + name.charAt(0) : name + "_held";
    }

    /** Returns the statements that create that index unless it exists, without the last delimiter. */
    public static String createIndex(String table, String dialect) {
        String on = indexName(table) + " ON " + table;
        String columns = " (status, lease_expires_at)";
        return switch (dialect) {
            case "postgresql" -> "CREATE INDEX IF NOT EXISTS " + on + " (lease_expires_at) WHERE status = 'claimed'";
            case "mariadb", "h2" -> "CREATE INDEX IF NOT EXISTS " + on + columns;
            case "mysql" ->
                UNLESS_INDEXED.formatted(
                        schema(table).map(name -> "'" + unquoted(name) + "'").orElse("DATABASE()"),
                        unquoted(last(table)),
                        unquoted(indexName(table)),
                        "CREATE INDEX " + on + columns);
            default -> throw new IllegalArgumentException(dialect);
        };
    }

    private static Optional<String> schema(String table) {
        return Optional.of(table.indexOf('.')).filter(dot -> dot > 0).map(dot -> table.substring(0, dot));
    }

    private static String last(String table) {
        return table.substring(table.indexOf('.') + 1);
    }

    private static boolean isQuoted(String name) {
        return name.startsWith("\"") || name.startsWith("`");
    }

    static String unquoted(String name) {
        return isQuoted(name) ? name.substring(1, name.length() - 1) : name;
    }

    /** Returns the statement that creates it, without a delimiter. */
    public static String create(String name, String dialect) {
        String now = " DEFAULT CURRENT_TIMESTAMP(6)";
        return switch (dialect) {
            case "postgresql" -> DDL.formatted(name, "", "TIMESTAMPTZ", "");
            case "mysql" -> DDL.formatted(name, " COLLATE utf8mb4_0900_bin", "TIMESTAMP(6)", now);
            case "mariadb" -> DDL.formatted(name, " COLLATE utf8mb4_nopad_bin", "TIMESTAMP(6)", now);
            case "h2" -> DDL.formatted(name, "", "TIMESTAMP WITH TIME ZONE", "");
            default -> throw new IllegalArgumentException(dialect);
        };
    }
}
