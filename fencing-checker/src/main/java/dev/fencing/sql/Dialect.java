package dev.fencing.sql;

/**
 * The syntax and behaviour of one database, as needed to find statements and writes.
 *
 * <p>The defaults describe standard SQL.
 */
public interface Dialect {

    /** Returns the dialect's name in options and reports, such as {@code postgresql}, {@code mysql} or {@code auto}. */
    String id();

    /**
     * Whether the lexer and the splitter apply their later corrections, such as H2's {@code //} comments. Baselines
     * hash the tokens of the plain dialects, so this is true only for a {@link Reading}.
     */
    default boolean hasCorrections() {
        return false;
    }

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

    /** Whether the database executes the SQL inside a comment that starts with {@code /*!}, as MySQL does. */
    default boolean runsExecutableComments() {
        return false;
    }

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

    /** Whether Oracle's alternative quoting, as in {@code q'[it's]'}, is supported. */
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

    /** Whether any sequence of operator characters is one operator, such as {@code <->} in PostgreSQL. */
    default boolean customOperators() {
        return false;
    }

    /** Whether the client replaces {@code &name} with text before it sends the statement, as SQL*Plus does. */
    default boolean ampersandVariables() {
        return false;
    }

    /**
     * Whether {@code :new} and {@code :old} refer to the row in a trigger, as in Oracle, instead of being bind
     * parameters.
     */
    default boolean colonTriggerRows() {
        return false;
    }

    /** Returns the command-line client, such as psql, whose commands a script may contain. */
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

    /**
     * Whether {@code SELECT … INTO name} creates a table instead of assigning a variable.
     *
     * @param inRoutine whether the statement is in the body of a stored routine, and not directly in a script
     */
    default boolean selectIntoCreatesTable(boolean inRoutine) {
        return !inRoutine;
    }

    /**
     * Whether the target of an UPDATE or DELETE may be an alias from the statement's own FROM clause, as in SQL
     * Server's {@code UPDATE i SET … FROM inventory i}.
     */
    default boolean fromExplainsTarget() {
        return false;
    }

    /** Whether {@code WITH c AS (…) UPDATE c} writes the table that {@code c} selects from. */
    default boolean updatesThroughQueries() {
        return false;
    }

    /**
     * Whether a write to a view also reaches the tables of the view's CTEs and of the subqueries in its FROM clause.
     */
    default boolean updatesThroughSubqueriesOfViews() {
        return updatesThroughQueries();
    }

    /** Whether a write to a view or query of the form {@code … UNION ALL …} writes the tables of its branches. */
    default boolean updatesThroughUnions() {
        return false;
    }

    /**
     * Whether {@code WITH c AS (…) UPDATE c} always means the common table expression, even if a table is also named
     * {@code c}.
     */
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

    /** Returns how suggested fixes write a parameter of a stored routine, such as {@code p_epoch} for {@code epoch}. */
    default String parameter(String name) {
        return "p_" + name;
    }

    /**
     * Returns the expression that a claim assigns to the epoch column. It adds 1 in such a way that the claiming worker
     * can read the new value; MySQL needs {@code LAST_INSERT_ID(epoch + 1)} for that.
     */
    default String nextEpoch(String column) {
        return column + " + 1";
    }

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
        /**
         * Either meaning: a subscript directly after a value ({@code tags[1]}), otherwise a quoted name
         * ({@code [order]}).
         */
        EITHER
    }

    /** The command-line clients whose commands may appear in a script. */
    enum ClientCommands {
        NONE,
        /** PostgreSQL's psql: backslash commands, and the data lines after {@code COPY … FROM stdin}. */
        PSQL,
        /** The mysql client: {@code DELIMITER}, {@code USE} and {@code SOURCE}. */
        MYSQL,
        /** Oracle's SQL*Plus: a line with only {@code /}, and one-line commands such as {@code PROMPT}. */
        SQLPLUS,
        /** SQL Server's sqlcmd: {@code GO}, and commands that begin with a colon, such as {@code :setvar}. */
        SQLCMD,
        /** The SQLite shell: commands that begin with a dot, such as {@code .import}. */
        SQLITE,
        /** An unknown client: those commands of all the clients above that cannot be mistaken for SQL. */
        ANY
    }

    /** How the bodies of stored routines are written. */
    enum Bodies {
        /** The body is a string, or is between {@code BEGIN ATOMIC} and {@code END}, as in PostgreSQL. */
        IN_STRINGS,
        /** The body is one statement, usually a {@code BEGIN … END} block, as in MySQL. */
        COMPOUND,
        /** The body is Oracle's PL/SQL: declarations, and then {@code BEGIN … END}. */
        PLSQL,
        /** The body is everything up to the next {@code GO}, as in SQL Server. */
        BATCH,
        /** Only triggers have a body, which is between {@code BEGIN} and {@code END}, as in SQLite. */
        TRIGGERS,
        /** The database is unknown, so the form of the body is detected from the start of the statement. */
        ANY
    }
}
