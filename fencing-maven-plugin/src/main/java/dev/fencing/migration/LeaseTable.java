package dev.fencing.migration;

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

    private LeaseTable() {}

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
