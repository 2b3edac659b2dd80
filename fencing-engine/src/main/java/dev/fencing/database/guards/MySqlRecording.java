package dev.fencing.database.guards;

/**
 * The statements with which an observing guard records a row in {@link ObservedWrites} on MySQL and MariaDB.
 *
 * <ul>
 *   <li>No handler can undo the rollback that follows a deadlock, so a guard must never wait for a row.
 *   <li>A lane is a named lock. A trigger cannot run at the commit, so the session keeps its lane until it disconnects.
 *   <li>A rolled-back statement leaves a lock on the gap where its row was. An empty first row in each lane keeps that
 *       gap inside the lane.
 *   <li>The search starts at the connection's id, so that a lane is rarely reused soon. With
 *       {@code innodb_snapshot_isolation}, MariaDB refuses a row that changed after the transaction's snapshot.
 *   <li>The hash includes the server, because the nodes of a cluster do not share named locks.
 * </ul>
 */
final class MySqlRecording {

    private static final String RECORD = """
            recording: BEGIN
                DECLARE attempt INT DEFAULT 0;
                DECLARE own_lane INT;
                DECLARE caller VARCHAR(300) CHARACTER SET utf8mb4;
                DECLARE login VARCHAR(200) CHARACTER SET utf8mb4;
                DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN END;
                SET caller = SUBSTRING_INDEX(USER(), '@', -1);
                SET login = LEFT(USER(), CHAR_LENGTH(USER()) - CHAR_LENGTH(caller) - 1);
                WHILE attempt < 64 DO
                    SET own_lane = (CONNECTION_ID() + attempt * 17) % 1000;
                    IF IF(IS_USED_LOCK(CONCAT('fencing_lane_', own_lane)) = CONNECTION_ID(),
                            1, GET_LOCK(CONCAT('fencing_lane_', own_lane), 0)) = 1 THEN
                        INSERT INTO {records}
                        VALUES (own_lane, '{table}', '{operation}', CRC32(CONCAT(USER(), @@hostname)) % {writers},
                                login, caller, FALSE, 1, UTC_TIMESTAMP(3))
                        ON DUPLICATE KEY UPDATE
                            shared = shared OR db_user <> CAST(login AS BINARY) OR client <> CAST(caller AS BINARY),
                            db_user = login, client = caller, writes = writes + 1, last_utc = UTC_TIMESTAMP(3);
                        LEAVE recording;
                    END IF;
                    SET attempt = attempt + 1;
                END WHILE;
            END recording;
            """;

    private static final String FIRST_ROWS = """
            INSERT INTO %s
            WITH RECURSIVE digit (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM digit WHERE n < 9)
            SELECT a.n * 100 + b.n * 10 + c.n, '', '', 0, '', '', FALSE, 0, '2000-01-01'
              FROM digit a, digit b, digit c WHERE TRUE
            ON DUPLICATE KEY UPDATE writes = 0""";

    private MySqlRecording() {}

    /**
     * Returns a block that records the current row. A trigger finds the records in its own database.
     *
     * @param table the table's name, escaped for a string literal
     */
    static String block(String table, RowEvent event) {
        return RECORD.replace("{writers}", String.valueOf(ObservedWrites.WRITERS))
                .replace("{records}", ObservedWrites.TABLE)
                .replace("{operation}", event.name())
                .replace("{table}", table);
    }

    static String create(String name, String delimiter) {
        return "\n" + ObservedWrites.create(name, "DATETIME(3)") + " ENGINE = InnoDB CHARACTER SET utf8mb4" + delimiter
                + "\n" + FIRST_ROWS.formatted(name) + delimiter + "\n";
    }
}
