package dev.fencing.sqlrules.classify;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Write;

/** Decides whether the text after a verb and a table name continues like SQL or like English. */
final class StatementForms {

    private static final String[] AFTER_DELETE_TARGET = {
        "WHERE",
        "USING",
        "AS",
        "JOIN",
        "INNER",
        "LEFT",
        "RIGHT",
        "ORDER",
        "LIMIT",
        "RETURNING",
        "RETURN",
        "OUTPUT",
        "OPTION",
        "FROM",
        "PARTITION",
        "SUBPARTITION",
        "NATURAL",
        "FETCH",
        "WITH",
        ";",
        ")"
    };

    private StatementForms() {}

    static boolean matches(Write.ToTable write) {
        Tokens at = write.at();
        if (namesTableLater(write)) {
            return true;
        }
        Tokens rest = afterTarget(write);
        if (rest.isEmpty() && at.get(0).isCapitalised()) {
            return false;
        }
        if (at.is(0, "UPDATE")) {
            return hasAssignments(rest, at.get(0).isCapitalised()) && !EnglishPhrases.occurIn(rest);
        }
        if (at.is(0, "DELETE")) {
            return (at.is(1, "FROM") ? !isLabel(at, rest) : isDeleteWithoutFrom(at, rest))
                    && isDelete(rest)
                    && !EnglishPhrases.occurIn(rest);
        }
        if (at.is(0, "INSERT") || at.is(0, "REPLACE")) {
            return at.is(1, "BULK") || (isInsert(rest) && !EnglishPhrases.occurIn(rest));
        }
        if (at.is(0, "MERGE")) {
            return (rest.hasAny("USING") && (rest.hasAny("ON") || rest.has(TokenKind.HOLE)))
                    || rest.hasAny("KEY", "VALUES", "SELECT");
        }
        if (at.is(0, "TRUNCATE")) {
            return rest.isEmpty()
                    || rest.isAny(0, ",", ";")
                    || rest.hasAny("IDENTITY", "CASCADE", "RESTRICT", "PARTITIONS", "STORAGE");
        }
        if (at.is(0, "COPY")) {
            return rest.has(TokenKind.STRING) || rest.hasAny("STDIN", "PROGRAM");
        }
        return true;
    }

    /**
     * Whether SET or FROM comes between the verb and the table name, as in {@code UPDATE i SET … FROM inventory i} and
     * {@code DELETE i FROM inventory i}. Such a statement is never English.
     */
    private static boolean namesTableLater(Write.ToTable write) {
        Tokens at = write.at();
        int name = write.target().written().start();
        for (int i = 2; i < at.size() && at.get(i).start() < name; i++) {
            if (at.is(i, "SET") || at.is(i, "FROM")) {
                return true;
            }
        }
        return false;
    }

    private static Tokens afterTarget(Write.ToTable write) {
        Tokens at = write.at();
        int end = write.target().written().end();
        int i = 0;
        while (i < at.size() && at.get(i).start() < end) {
            i++;
        }
        return at.part(i, at.size());
    }

    /**
     * Whether the text after {@code UPDATE table} has a SQL SET list, unlike the label {@code "Update inventory
     * set-up"}. An empty SET list can still be SQL, because the program may insert or append the assignments.
     */
    private static boolean hasAssignments(Tokens rest, boolean capitalised) {
        int set = rest.find(0, "SET");
        if (set == rest.size()) {
            return false;
        }
        Tokens values = rest.part(set + 1, rest.size());
        boolean hasEnglishWord = values.list().stream().anyMatch(EnglishPhrases::mayBeEnglish);
        boolean onlyWords = hasEnglishWord && values.list().stream().allMatch(StatementForms::isWordOrPunctuation);
        boolean hasEqualsSign =
                values.list().stream().anyMatch(token -> token.value().contains("="));
        return capitalised ? hasEqualsSign || (!hasEnglishWord && !values.isEmpty()) : !onlyWords;
    }

    private static boolean isWordOrPunctuation(Token token) {
        return EnglishPhrases.mayBeEnglish(token)
                || (token.kind() == TokenKind.SYMBOL && "-.,;:!".contains(token.value()));
    }

    /**
     * Whether a DELETE is an English label such as {@code "Delete from user group"}. In SQL the last word would be a
     * table alias that nothing uses.
     */
    private static boolean isLabel(Tokens at, Tokens rest) {
        return at.get(0).isCapitalised() && rest.size() == 1 && EnglishPhrases.mayBeEnglish(rest.get(0));
    }

    /**
     * Whether a DELETE without FROM is SQL, and not a label such as {@code "delete user group"}. It counts as SQL if it
     * ends after the table, has a clause such as WHERE, or has an upper-case verb before a lower-case name, as in
     * {@code "DELETE inventory i"}.
     */
    private static boolean isDeleteWithoutFrom(Tokens at, Tokens rest) {
        boolean onlyVerbIsUpperCase =
                at.size() > 1 && !EnglishPhrases.mayBeEnglish(at.get(0)) && EnglishPhrases.mayBeEnglish(at.get(1));
        return rest.isEmpty()
                || onlyVerbIsUpperCase
                || rest.hasAny("WHERE", "ON", "USING", "OUTPUT", "RETURNING")
                || rest.isAny(0, ";", ")");
    }

    private static boolean isDelete(Tokens rest) {
        // An alias may follow the table name.
        return isEndOrClause(rest, 0)
                || (!isPunctuation(rest.get(0)) && isEndOrClause(rest, 1))
                || isListOfTables(rest);
    }

    private static boolean isEndOrClause(Tokens rest, int index) {
        return index >= rest.size()
                || rest.isAny(index, AFTER_DELETE_TARGET)
                || (rest.is(index, "NOT") && rest.is(index + 1, "INDEXED"))
                || (rest.is(index, "FOR") && rest.is(index + 1, "PORTION"));
    }

    /** Whether a token is punctuation that could end a sentence. */
    private static boolean isPunctuation(Token token) {
        return token.kind() == TokenKind.SYMBOL || SqlStringClassifier.isQuestionMark(token);
    }

    /**
     * Whether further tables follow the first, as in MySQL's {@code DELETE FROM a, b USING …} and {@code DELETE a, b
     * FROM …}.
     */
    private static boolean isListOfTables(Tokens rest) {
        int i = 0;
        while (rest.is(i, ",")) {
            i += 2;
            while (rest.is(i, ".")) {
                i += 2;
            }
        }
        return i > 0 && (rest.is(i, "USING") || rest.is(i, "FROM"));
    }

    private static boolean isInsert(Tokens rest) {
        return (rest.is(0, "(") && !EnglishPhrases.occurInExpression(inParentheses(rest)))
                || rest.hasAny("VALUES", "SELECT", "SET", "TABLE", "EXEC", "EXECUTE", "DEFAULT");
    }

    /** Returns the tokens inside the leading parenthesis, or all that follow it if it is never closed. */
    private static Tokens inParentheses(Tokens list) {
        int close = TokenCursor.of(list).closing(0);
        return list.part(1, close < 0 ? list.size() : close);
    }
}
