package dev.fencing.database.guards;

import java.util.List;
import java.util.Optional;

/**
 * Guards for MySQL 8.0 and later, and for MariaDB.
 *
 * <p>Update triggers fire after the update, when no other trigger can change the row. No trigger fires for
 * {@code TRUNCATE} or for a foreign key's cascade (see "Trigger Restrictions" in MySQL's manual). A trigger also cannot
 * tell an update that sets the epoch to its existing value from one that omits the column. For writes that store no
 * epoch, such as deletes, the session puts its epoch in {@code @fencing_epoch}.
 */
final class MySqlGuards implements GuardDialect {

    private static final RowTriggers TRIGGERS = new RowTriggers(64, MySqlGuards::quoted, MySqlGuards::quoted);

    /**
     * The maximum length of {@code MESSAGE_TEXT} in {@code SIGNAL}. With a longer message, MySQL would raise its own
     * error instead of the guard's.
     */
    private static final int MAX_MESSAGE_LENGTH = 128;

    private static final RefusalConditions.Syntax SYNTAX = new RefusalConditions.Syntax(
            MySqlGuards::quoted,
            "CAST(@fencing_epoch AS SIGNED)",
            "@fencing_non_job = 1",
            "NOT (NEW.%1$s <=> OLD.%1$s)");

    private static final String BODY = """
            BEGIN
                IF {refused} THEN
            {action}    END IF;
            END""";

    /**
     * The first read takes no lock, so that a switch and a writer never wait for each other. The second one finds a row
     * that is newer than the transaction's snapshot. Error 1146 means that the table is missing.
     */
    private static final String REFUSE_UNLESS_OBSERVING = """
            BEGIN
                DECLARE observing BOOLEAN;
                DECLARE CONTINUE HANDLER FOR 1146 SET observing = FALSE;
                SELECT MAX(mode = 'observe') INTO observing FROM %1$s WHERE table_name = %2$s;
                IF observing IS NULL THEN
                    SELECT MAX(mode = 'observe') INTO observing FROM %1$s WHERE table_name = %2$s LOCK IN SHARE MODE;
                END IF;
                IF observing IS NOT TRUE THEN
                    %3$s
                END IF;
            END;
            """;

    @Override
    public String product() {
        return "MySQL and MariaDB";
    }

    @Override
    public String undo(List<GuardedTable> tables) {
        return TRIGGERS.undo(tables);
    }

    /** A statement cannot be retried here, because stored programs may neither create triggers nor lock tables. */
    @Override
    public LockWait lockWait(List<GuardedTable> tables, boolean exclusive, String delimiter) {
        return new LockWait(
                "\n-- Error 1205: a long transaction uses a table. Run this again when it has ended.\n"
                        + "SET @fencing_table_wait = @@SESSION.lock_wait_timeout" + delimiter + "\n"
                        + "SET SESSION lock_wait_timeout = " + LockWait.SECONDS + delimiter + "\n",
                "\nSET SESSION lock_wait_timeout = CAST(COALESCE(@fencing_table_wait, @@lock_wait_timeout) AS UNSIGNED)"
                        + delimiter + "\n");
    }

    @Override
    public String createTables(GuardedTable table) {
        return "\n" + ModeTable.create(beside(table, ModeTable.TABLE)) + " ENGINE = InnoDB CHARACTER SET utf8mb4"
                + delimiter() + "\n" + MySqlRecording.create(beside(table, ObservedWrites.TABLE), delimiter());
    }

    @Override
    public String addMode(GuardedTable table, GuardMode mode) {
        return "\nINSERT INTO " + beside(table, ModeTable.TABLE) + " VALUES (" + modeKey(table) + ", '" + mode.id()
                + "') ON DUPLICATE KEY UPDATE mode = mode" + delimiter() + "\n";
    }

    @Override
    public String modeKey(GuardedTable table) {
        return "'" + literal(table.name().name()) + "'";
    }

    @Override
    public String beside(GuardedTable table, String name) {
        return TRIGGERS.schema(table) + name;
    }

    @Override
    public String install(GuardedTable table, GuardVersion version) {
        return TRIGGERS.install(table, triggers(table, version), body -> "\n" + body, delimiter());
    }

    @Override
    public String delimiter() {
        return "//";
    }

    @Override
    public String asScript(String statements) {
        return "-- Error 1419: run this as a user with SUPER, or set log_bin_trust_function_creators = 1 first.\n"
                + "\nDELIMITER " + delimiter() + "\n" + statements + "\nDELIMITER ;\n";
    }

    @Override
    public String tableName(GuardedTable table) {
        return TRIGGERS.tableName(table);
    }

    @Override
    public String columnName(String column, Optional<String> exact) {
        return quoted(exact.orElse(column));
    }

    @Override
    public List<GuardTrigger> triggers(GuardedTable table, GuardVersion version) {
        RefusalConditions comparison = new RefusalConditions(table, SYNTAX, version);
        return table.events().stream()
                .map(event -> TRIGGERS.trigger(
                        table,
                        event,
                        BODY.replace("{refused}", comparison.refused(event))
                                .replace(
                                        "{action}",
                                        action(table, event, version).indent(8))))
                .toList();
    }

    private String action(GuardedTable table, RowEvent event, GuardVersion version) {
        String record = MySqlRecording.block(literal(table.name().name()), event);
        String signal = "SIGNAL SQLSTATE '" + SQL_STATE + "' SET MESSAGE_TEXT = '"
                + literal(new GuardMessage(table, version, GuardMessage.SET_VARIABLE).of(event, MAX_MESSAGE_LENGTH))
                + "';";
        return switch (version) {
            case CURRENT, WITH_REPAIR_ADVICE, WITHOUT_REPAIR_ADVICE ->
                REFUSE_UNLESS_OBSERVING.formatted(ModeTable.TABLE, modeKey(table), signal) + record;
            case OBSERVING -> record;
            case ENFORCING, JOBS_ONLY -> signal;
        };
    }

    private static String quoted(String name) {
        return '`' + name.replace("`", "``") + '`';
    }

    /** Shortens and escapes a message for a string literal. */
    private static String literal(String message) {
        String cut = message.length() > MAX_MESSAGE_LENGTH ? message.substring(0, MAX_MESSAGE_LENGTH) : message;
        return cut.replace("\\", "\\\\").replace("'", "''");
    }
}
