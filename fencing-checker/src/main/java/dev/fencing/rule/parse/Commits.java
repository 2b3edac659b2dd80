package dev.fencing.rule.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.script.Statement;
import java.util.Locale;
import java.util.stream.Stream;

/** Recognises the statements that may commit the current transaction. */
public final class Commits {

    private Commits() {}

    public static boolean occurIn(ParsedSql sql) {
        return sql.statements().stream().map(Statement::tokens).anyMatch(Commits::mayCommit);
    }

    /** Whether each statement is a query or changes rows, and so is known to leave its transaction open. */
    public static boolean areRuledOut(ParsedSql sql) {
        return !sql.statements().isEmpty()
                && sql.statements().stream()
                        .map(Statement::tokens)
                        .allMatch(statement -> !mayCommit(statement)
                                && Stream.of(
                                                "SELECT", "WITH", "(", "FROM", "VALUES", "INSERT", "UPDATE", "DELETE",
                                                "MERGE", "REPLACE", "SET", "SHOW", "NOTIFY")
                                        .anyMatch(verb -> statement.is(0, verb)));
    }

    /**
     * Whether a statement may commit. Besides COMMIT and its synonym END, this covers the implicit commits of MySQL:
     * BEGIN, START TRANSACTION, setting {@code autocommit}, and DDL other than for temporary tables.
     */
    private static boolean mayCommit(Tokens statement) {
        boolean control = Stream.of("COMMIT", "END", "START").anyMatch(verb -> statement.is(0, verb))
                || (statement.is(0, "BEGIN") && statement.size() <= 2);
        boolean ddl = Stream.of("CREATE", "ALTER", "DROP", "RENAME").anyMatch(verb -> statement.is(0, verb))
                && !statement.is(1, "TEMPORARY")
                && !statement.is(1, "TEMP");
        boolean setsAutoCommit = statement.is(0, "SET")
                && statement.asWritten().toLowerCase(Locale.ROOT).contains("autocommit");
        return control || ddl || setsAutoCommit;
    }
}
