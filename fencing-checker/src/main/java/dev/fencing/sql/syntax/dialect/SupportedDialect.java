package dev.fencing.sql.syntax.dialect;

import dev.fencing.sql.Dialect;
import java.util.Locale;

/** The dialects that Fencing reads. Each method names the databases that differ from standard SQL. */
enum SupportedDialect implements Dialect {
    /** The dialect for an unknown database. It accepts whatever any supported database would run. */
    AUTO,
    /** PostgreSQL, and scripts for its client psql. */
    POSTGRESQL,
    /** MySQL in its default SQL mode. */
    MYSQL,
    /** MariaDB in its default SQL mode. Its differences from MySQL do not matter for finding writes. */
    MARIADB,
    /** Oracle Database, and scripts for SQL*Plus. */
    ORACLE,
    /** SQL Server, and scripts for sqlcmd. */
    SQLSERVER,
    /** H2, in its regular mode. */
    H2,
    /** SQLite, and scripts for its shell. */
    SQLITE;

    private final String id = name().toLowerCase(Locale.ROOT);

    @Override
    public String id() {
        return id;
    }

    @Override
    public boolean nestsComments() {
        return this == POSTGRESQL || this == SQLSERVER || this == H2;
    }

    @Override
    public boolean hashBeginsComment() {
        return isMySql();
    }

    @Override
    public boolean dashesNeedSpace() {
        return isMySql();
    }

    @Override
    public boolean runsExecutableComments() {
        return this == AUTO || isMySql();
    }

    @Override
    public boolean backslashEscapes() {
        return isMySql();
    }

    @Override
    public boolean escapeStrings() {
        return this == AUTO || this == POSTGRESQL;
    }

    @Override
    public boolean doubleQuotesAreStrings() {
        return isMySql();
    }

    @Override
    public boolean stringsMayBeNames() {
        return this == AUTO || isMySql() || this == SQLITE;
    }

    @Override
    public DollarQuotes dollarQuotes() {
        return switch (this) {
            case AUTO, POSTGRESQL -> DollarQuotes.TAGGED;
            case H2 -> DollarQuotes.PLAIN;
            case MYSQL, MARIADB, ORACLE, SQLSERVER, SQLITE -> DollarQuotes.NONE;
        };
    }

    @Override
    public boolean alternativeQuotes() {
        return this == AUTO || this == ORACLE;
    }

    @Override
    public boolean backtickNames() {
        return this == AUTO || isMySql() || this == H2 || this == SQLITE;
    }

    @Override
    public Brackets brackets() {
        return switch (this) {
            case AUTO -> Brackets.EITHER;
            case SQLSERVER, SQLITE -> Brackets.NAME;
            case POSTGRESQL, MYSQL, MARIADB, ORACLE, H2 -> Brackets.SUBSCRIPT;
        };
    }

    @Override
    public boolean hashInNames() {
        return this == ORACLE || this == SQLSERVER;
    }

    @Override
    public boolean hashBeginsName() {
        return this == AUTO || this == SQLSERVER;
    }

    @Override
    public boolean customOperators() {
        return this == POSTGRESQL;
    }

    @Override
    public boolean ampersandVariables() {
        return this == ORACLE;
    }

    @Override
    public boolean colonTriggerRows() {
        return this == AUTO || this == ORACLE;
    }

    @Override
    public ClientCommands clientCommands() {
        return switch (this) {
            case AUTO -> ClientCommands.ANY;
            case POSTGRESQL -> ClientCommands.PSQL;
            case MYSQL, MARIADB -> ClientCommands.MYSQL;
            case ORACLE -> ClientCommands.SQLPLUS;
            case SQLSERVER -> ClientCommands.SQLCMD;
            case H2 -> ClientCommands.NONE;
            case SQLITE -> ClientCommands.SQLITE;
        };
    }

    @Override
    public Bodies bodies() {
        return switch (this) {
            case AUTO -> Bodies.ANY;
            case POSTGRESQL, H2 -> Bodies.IN_STRINGS;
            case MYSQL, MARIADB -> Bodies.COMPOUND;
            case ORACLE -> Bodies.PLSQL;
            case SQLSERVER -> Bodies.BATCH;
            case SQLITE -> Bodies.TRIGGERS;
        };
    }

    @Override
    public boolean semicolonsAreOptional() {
        return this == SQLSERVER;
    }

    @Override
    public boolean anonymousBlocks() {
        return this == AUTO || this == ORACLE;
    }

    @Override
    public boolean writesTakeTurns() {
        return this == SQLITE;
    }

    @Override
    public boolean selectIntoCreatesTable(boolean inRoutine) {
        return switch (this) {
            case SQLSERVER -> true;
            case AUTO, POSTGRESQL, H2 -> !inRoutine;
            case MYSQL, MARIADB, ORACLE, SQLITE -> false;
        };
    }

    @Override
    public boolean fromExplainsTarget() {
        return this == AUTO || this == SQLSERVER;
    }

    @Override
    public boolean updatesThroughQueries() {
        return this == AUTO || this == ORACLE || this == SQLSERVER;
    }

    @Override
    public boolean updatesThroughUnions() {
        return this == AUTO || this == SQLSERVER;
    }

    @Override
    public boolean queriesHideTables() {
        return this == ORACLE || this == SQLSERVER;
    }

    @Override
    public boolean mergeConditionsStandBehind() {
        return this == ORACLE;
    }

    @Override
    public boolean atNamesAreVariables() {
        return this == AUTO || isMySql() || this == SQLSERVER;
    }

    @Override
    public String parameter(String name) {
        return this == SQLSERVER ? "@" + name : Dialect.super.parameter(name);
    }

    @Override
    public String nextEpoch(String column) {
        return isMySql() ? "LAST_INSERT_ID(" + column + " + 1)" : Dialect.super.nextEpoch(column);
    }

    @Override
    public boolean redefiningForgetsNotNull() {
        return this == AUTO || isMySql() || this == SQLSERVER;
    }

    private boolean isMySql() {
        return this == MYSQL || this == MARIADB;
    }
}
