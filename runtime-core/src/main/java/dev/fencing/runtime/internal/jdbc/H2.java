package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * H2, from version 2.2.
 *
 * <p>The clock does not advance within a transaction (manual, "CURRENT_TIMESTAMP"). Claims and renewals see the right
 * time because each runs in a new transaction.
 *
 * <p>The catalogue's names are written in capitals, because {@code DATABASE_TO_UPPER=FALSE} makes H2 take them as they
 * are.
 */
public final class H2 implements Dialect {

    private static final Set<Trait> TRAITS = EnumSet.of(Trait.IMPLICIT_COMMITS, Trait.SET_EVALUATES, Trait.DIAGNOSTICS);

    @Override
    public boolean has(Trait trait) {
        return TRAITS.contains(trait);
    }

    @Override
    public String now() {
        return "CURRENT_TIMESTAMP";
    }

    @Override
    public String after(String time) {
        return "DATEADD(MICROSECOND, ?, " + time + ")";
    }

    /** Also replaces LIMIT, which some compatibility modes refuse. */
    @Override
    public String withClock(String statement) {
        return Dialect.super.withClock(statement).replaceAll("\\bLIMIT (\\d+)", "FETCH FIRST $1 ROWS ONLY");
    }

    @Override
    public String scanTime() {
        return now();
    }

    @Override
    public String schemaAndRole() {
        return "SELECT CONCAT('\"', CURRENT_SCHEMA, '\"'), NULL"
                + " FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA = CURRENT_SCHEMA AND LOWER(TABLE_NAME) = LOWER('{jobs}')";
    }

    /** A database in memory has no path, and is known by its name alone. */
    @Override
    public Server server(Connection connection) throws SQLException {
        List<String> row = Jdbc.texts(connection, "SELECT DATABASE(), DATABASE_PATH()");
        return new Server(row.get(0), row.get(1), false);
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
    public boolean commitsToChangeIsolation() {
        return true;
    }

    @Override
    public String writingFunctions() {
        return "SELECT LOWER(ROUTINE_NAME) FROM INFORMATION_SCHEMA.ROUTINES WHERE LOWER(ROUTINE_NAME) IN ({names})";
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
                SELECT TRIGGER_NAME
                  FROM INFORMATION_SCHEMA.TRIGGERS
                 WHERE LOWER(EVENT_OBJECT_TABLE) = LOWER(REGEXP_REPLACE(?, '^.*[.]', ''))
                   AND ACTION_TIMING = 'INSTEAD OF'
                """);
    }

    @Override
    public String mergingCollation() {
        return """
                SELECT DATA_TYPE
                  FROM INFORMATION_SCHEMA.COLUMNS
                 WHERE LOWER(TABLE_NAME) = LOWER(REGEXP_REPLACE(?, '^.*[.]', ''))
                   AND LOWER(COLUMN_NAME) = LOWER(?) AND UPPER(DATA_TYPE) = 'VARCHAR_IGNORECASE'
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
