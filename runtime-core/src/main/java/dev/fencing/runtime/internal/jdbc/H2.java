package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * H2, from version 2.2.
 *
 * <p>The clock does not advance within a transaction (manual, "CURRENT_TIMESTAMP"). Claims and renewals see the right
 * time because each runs in a new transaction.
 */
public final class H2 implements Dialect {

    @Override
    public String now() {
        return "CURRENT_TIMESTAMP";
    }

    @Override
    public String after(String time) {
        return "DATEADD(MICROSECOND, ?, " + time + ")";
    }

    @Override
    public String scanTime() {
        return now();
    }

    @Override
    public String shareLock() {
        return "FOR UPDATE";
    }

    @Override
    public boolean hasSharedRowLocks() {
        return false;
    }

    @Override
    public boolean refusesWrites(Connection connection, boolean mayBeReadOnly) {
        return false;
    }

    @Override
    public boolean upsertCountsUnchangedRows() {
        return false;
    }

    @Override
    public boolean mayCountChangedRows() {
        return false;
    }

    @Override
    public String insertIfAbsent(String insert) {
        return insert;
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return failure.getErrorCode() == 23505;
    }

    @Override
    public Object bindable(Object value) {
        return value instanceof Instant instant ? instant.atOffset(ZoneOffset.UTC) : value;
    }

    @Override
    public String createTemporaryTable() {
        return "CREATE LOCAL TEMPORARY TABLE fencing_probe (id INT PRIMARY KEY, n INT)";
    }

    @Override
    public Optional<String> swallowingTriggers() {
        return Optional.of("""
                SELECT trigger_name
                  FROM information_schema.triggers
                 WHERE LOWER(event_object_table) = LOWER(REGEXP_REPLACE(?, '^.*[.]', ''))
                   AND action_timing = 'INSTEAD OF'
                """);
    }

    @Override
    public String mergingCollation() {
        return """
                SELECT data_type
                  FROM information_schema.columns
                 WHERE LOWER(table_name) = LOWER(REGEXP_REPLACE(?, '^.*[.]', ''))
                   AND LOWER(column_name) = LOWER(?) AND data_type = 'VARCHAR_IGNORECASE'
                """;
    }

    @Override
    public String counterColumn() {
        return "epoch";
    }

    @Override
    public Optional<String> unorderedCounter() {
        return Optional.empty();
    }

    @Override
    public Optional<String> forgetfulCommits() {
        return Optional.empty();
    }

    @Override
    public String presentEpoch() {
        return "SET @fencing_epoch = ?";
    }

    @Override
    public String withdrawEpoch() {
        return "SET @fencing_epoch = NULL";
    }

    @Override
    public boolean hasOpenTransaction(Connection connection) throws SQLException {
        return Jdbc.exists(
                connection,
                "SELECT 1 FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID = SESSION_ID() AND CONTAINS_UNCOMMITTED");
    }
}
