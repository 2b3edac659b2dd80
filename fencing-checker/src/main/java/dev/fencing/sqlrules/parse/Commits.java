package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.script.ScriptStatement;
import java.util.Locale;

/** Recognises the statements that may commit the current transaction. */
public final class Commits {

    private Commits() {}

    public static boolean occurIn(ParsedSql sql) {
        return sql.statements().stream().map(ScriptStatement::tokens).anyMatch(Commits::mayCommit);
    }

    /** Whether each statement is a query or changes rows, and so is known to leave its transaction open. */
    public static boolean areRuledOut(ParsedSql sql) {
        return !sql.statements().isEmpty()
                && sql.statements().stream()
                        .map(ScriptStatement::tokens)
                        .allMatch(statement -> !mayCommit(statement)
                                && statement.isAny(
                                        0, "SELECT", "WITH", "(", "FROM", "VALUES", "INSERT", "UPDATE", "DELETE",
                                        "MERGE", "REPLACE", "SET", "SHOW", "NOTIFY"));
    }

    /**
     * Whether a statement may commit. Besides COMMIT and its synonym END, this covers the implicit commits of MySQL:
     * BEGIN, START TRANSACTION, setting {@code autocommit}, and DDL other than for temporary tables.
     */
    private static boolean mayCommit(Tokens statement) {
        boolean control =
                statement.isAny(0, "COMMIT", "END", "START") || (statement.is(0, "BEGIN") && statement.size() <= 2);
        boolean ddl =
                statement.isAny(0, "CREATE", "ALTER", "DROP", "RENAME") && !statement.isAny(1, "TEMPORARY", "TEMP");
        boolean setsAutoCommit = statement.is(0, "SET")
                && statement.asWritten().toLowerCase(Locale.ROOT).contains("autocommit");
        return control || ddl || setsAutoCommit;
    }
}
