package dev.fencing.sql;

import java.util.Optional;

/**
 * The syntax and behaviour of one database, as needed to find statements and writes.
 *
 * <p>Each dialect is one class. The defaults describe standard SQL.
 */
public interface Dialect {

    /**
     * The name in options and reports: {@code postgresql}, {@code mysql}, {@code mariadb}, {@code h2}, …, {@code auto}.
     */
    String id();

    // ---- comments

    /** Whether block comments nest. */
    default boolean nestsComments() {
        return false;
    }

    /** Whether {@code #} begins a comment that ends with the line. */
    default boolean hashBeginsComment() {
        return false;
    }

    /** Whether {@code --} begins a comment only if white space follows. */
    default boolean dashesNeedSpace() {
        return false;
    }

    /** Whether the content of {@code /*! … *}{@code /} is run. */
    default boolean runsExecutableComments() {
        return false;
    }

    // ---- strings and names

    /** Whether a backslash is an escape character in every string. */
    default boolean backslashEscapes() {
        return false;
    }

    /** Whether a backslash is an escape character in {@code E'…'}. */
    default boolean escapeStrings() {
        return false;
    }

    /** Whether text between double quotes is a string rather than a name. */
    default boolean doubleQuotesAreStrings() {
        return false;
    }

    /** Whether a string literal may be used as an identifier. */
    default boolean stringsMayBeNames() {
        return false;
    }

    /** The supported forms of dollar quoting. */
    default DollarQuotes dollarQuotes() {
        return DollarQuotes.NONE;
    }

    /** Whether {@code q'[…]'} is a string. */
    default boolean alternativeQuotes() {
        return false;
    }

    /** Whether backticks quote identifiers. */
    default boolean backtickNames() {
        return false;
    }

    /** What square brackets mean. */
    default Brackets brackets() {
        return Brackets.SUBSCRIPT;
    }

    /** Whether identifiers may contain {@code #}; see also {@link #hashBeginsName()}. */
    default boolean hashInNames() {
        return false;
    }

    /** Whether {@code #} begins the name of a temporary table. */
    default boolean hashBeginsName() {
        return false;
    }

    /** Whether operators may be made of any run of operator characters. */
    default boolean customOperators() {
        return false;
    }

    /** Whether {@code &name} is replaced by the client before the statement is sent. */
    default boolean ampersandVariables() {
        return false;
    }

    /** Whether {@code :new} and {@code :old} are the rows of a trigger. */
    default boolean colonTriggerRows() {
        return false;
    }

    // ---- statements

    /** The client commands that scripts may contain. */
    default ClientCommands clientCommands() {
        return ClientCommands.NONE;
    }

    /** How the bodies of stored routines are written. */
    default Bodies bodies() {
        return Bodies.IN_STRINGS;
    }

    /** Whether semicolons between statements are optional. */
    default boolean semicolonsAreOptional() {
        return false;
    }

    /** Whether {@code BEGIN} and {@code DECLARE} at the start of a statement begin an anonymous block. */
    default boolean anonymousBlocks() {
        return false;
    }

    /** Whether the database serialises all writes instead of locking rows. */
    default boolean writesTakeTurns() {
        return false;
    }

    /** Whether {@code SELECT … INTO name} creates a table, in a script and in the body of a routine. */
    default boolean selectIntoCreatesTable(boolean inRoutine) {
        return !inRoutine;
    }

    /** Whether the target of an UPDATE or DELETE is looked up in its own FROM clause. */
    default boolean fromExplainsTarget() {
        return false;
    }

    /** Whether {@code WITH c AS (…) UPDATE c} writes the table that {@code c} selects from. */
    default boolean updatesThroughQueries() {
        return false;
    }

    /** Whether a CTE hides a table of the same name as a write target. */
    default boolean queriesHideTables() {
        return updatesThroughQueries();
    }

    /** Whether a MERGE branch has its condition after the action, as in {@code UPDATE SET … WHERE}. */
    default boolean mergeConditionsStandBehind() {
        return false;
    }

    /** Whether {@code @name} is a variable that the script itself may assign. */
    default boolean atNamesAreVariables() {
        return false;
    }

    /** Returns the spelling of a routine parameter in suggested fixes. */
    default String parameter(String name) {
        return "p_" + name;
    }

    /** Returns the SQL expression for the epoch that is set on the database session; empty if there is none. */
    default Optional<String> sessionEpoch() {
        return Optional.empty();
    }

    /**
     * Returns an expression that increments the epoch in such a way that the claiming worker can read the new value.
     */
    default String nextEpoch(String column) {
        return column + " + 1";
    }

    // ---- schema

    /** Whether changing a column's type drops NOT NULL unless it is repeated. */
    default boolean redefiningForgetsNotNull() {
        return false;
    }

    /** The forms of dollar quoting. */
    enum DollarQuotes {
        NONE,
        /** {@code $$…$$} only. */
        PLAIN,
        /** {@code $$…$$} and {@code $tag$…$tag$}. */
        TAGGED
    }

    /** What square brackets mean. */
    enum Brackets {
        SUBSCRIPT,
        NAME,
        /** A subscript after a value, otherwise a quoted identifier. */
        EITHER
    }

    /** The command-line clients whose commands may appear in a script. */
    enum ClientCommands {
        NONE,
        /** Backslash commands, and the data of {@code COPY … FROM stdin}. */
        PSQL,
        /** {@code DELIMITER}, {@code USE} and {@code SOURCE}. */
        MYSQL,
        /** {@code /}, and the SQL*Plus commands that end at the end of the line. */
        SQLPLUS,
        /** {@code GO} and commands that begin with a colon. */
        SQLCMD,
        /** Commands that begin with a dot. */
        SQLITE,
        /** Any of the above commands that is unambiguous. */
        ANY
    }

    /** How the bodies of stored routines are written. */
    enum Bodies {
        /** As a string, or between {@code BEGIN ATOMIC} and {@code END}. */
        IN_STRINGS,
        /** As compound statements of MySQL. */
        COMPOUND,
        /** As PL/SQL units. */
        PLSQL,
        /** As the rest of the batch. */
        BATCH,
        /** Only in triggers, between {@code BEGIN} and {@code END}. */
        TRIGGERS,
        /** Detected from the start of the statement. */
        ANY
    }
}
