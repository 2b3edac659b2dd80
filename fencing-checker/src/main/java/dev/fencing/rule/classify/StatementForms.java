package dev.fencing.rule.classify;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.write.Write;

/** Says whether what stands behind a verb and a table's name has the form of a statement, or goes on in words. */
final class StatementForms {

    private static final String[] BEHIND_DELETE = {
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

    static boolean isOne(Write.ToTable write) {
        Tokens at = write.at();
        if (isNamedBehind(write)) {
            return true;
        }
        Tokens rest = behindTarget(write);
        if (rest.isEmpty() && at.get(0).isCapitalised()) {
            return false;
        }
        if (at.is(0, "UPDATE")) {
            return assigns(rest, at.get(0).isCapitalised()) && !Phrases.isIn(rest);
        }
        if (at.is(0, "DELETE")) {
            return (at.is(1, "FROM") ? !isLabel(at, rest) : isWithoutFrom(at, rest))
                    && isDelete(rest)
                    && !Phrases.isIn(rest);
        }
        if (at.is(0, "INSERT") || at.is(0, "REPLACE")) {
            return at.is(1, "BULK") || (isInsert(rest) && !Phrases.isIn(rest));
        }
        if (at.is(0, "MERGE")) {
            return (has(rest, "USING") && (has(rest, "ON") || hasHole(rest)))
                    || has(rest, "KEY")
                    || has(rest, "VALUES")
                    || has(rest, "SELECT");
        }
        if (at.is(0, "TRUNCATE")) {
            return rest.isEmpty()
                    || rest.is(0, ",")
                    || rest.is(0, ";")
                    || has(rest, "IDENTITY")
                    || has(rest, "CASCADE")
                    || has(rest, "RESTRICT")
                    || has(rest, "PARTITIONS")
                    || has(rest, "STORAGE");
        }
        if (at.is(0, "COPY")) {
            return rest.list().stream().anyMatch(t -> t.kind() == TokenKind.STRING || t.is("STDIN") || t.is("PROGRAM"));
        }
        return true;
    }

    /** {@code UPDATE i SET … FROM inventory i}, {@code DELETE i FROM …}: nobody says that. */
    private static boolean isNamedBehind(Write.ToTable write) {
        Tokens at = write.at();
        int name = write.target().written().start();
        for (int i = 2; i < at.size() && at.get(i).start() < name; i++) {
            if (at.is(i, "SET") || at.is(i, "FROM")) {
                return true;
            }
        }
        return false;
    }

    private static Tokens behindTarget(Write.ToTable write) {
        Tokens at = write.at();
        int end = write.target().written().end();
        int i = 0;
        while (i < at.size() && at.get(i).start() < end) {
            i++;
        }
        return at.part(i, at.size());
    }

    /**
     * {@code "Update inventory set-up"} assigns nothing. A statement may still be without its assignments, where they
     * are filled in or put behind it.
     */
    private static boolean assigns(Tokens rest, boolean capitalised) {
        int set = 0;
        while (set < rest.size() && !rest.is(set, "SET")) {
            set++;
        }
        if (set == rest.size()) {
            return false;
        }
        Tokens values = rest.part(set + 1, rest.size());
        boolean said = values.list().stream().anyMatch(Phrases::isSaid);
        boolean onlyWords = said && values.list().stream().allMatch(StatementForms::isInSentences);
        boolean assigned =
                values.list().stream().anyMatch(token -> token.value().contains("="));
        return capitalised ? assigned || (!said && !values.isEmpty()) : !onlyWords;
    }

    private static boolean isInSentences(Token token) {
        return Phrases.isSaid(token) || (token.kind() == TokenKind.SYMBOL && "-.,;:!".contains(token.value()));
    }

    /** {@code "Delete from user group"}: a table's other name that nothing uses is a word of people. */
    private static boolean isLabel(Tokens at, Tokens rest) {
        return at.get(0).isCapitalised() && rest.size() == 1 && Phrases.isSaid(rest.get(0));
    }

    /**
     * {@code "delete user group"}, {@code "Delete user from group"}: without FROM in front of the table, a clause has
     * to tell a statement from a label, or a verb in capitals in front of a name that is not.
     */
    private static boolean isWithoutFrom(Tokens at, Tokens rest) {
        boolean onlyVerbInCapitals = at.size() > 1 && !Phrases.isSaid(at.get(0)) && Phrases.isSaid(at.get(1));
        return rest.isEmpty()
                || onlyVerbInCapitals
                || has(rest, "WHERE")
                || has(rest, "ON")
                || has(rest, "USING")
                || has(rest, "OUTPUT")
                || has(rest, "RETURNING")
                || rest.is(0, ";")
                || rest.is(0, ")");
    }

    private static boolean isDelete(Tokens rest) {
        // One word may follow that is the table's other name.
        return endsOrSees(rest, 0) || (!isMark(rest.get(0)) && endsOrSees(rest, 1)) || isListOfTables(rest);
    }

    private static boolean endsOrSees(Tokens rest, int index) {
        if (index >= rest.size()) {
            return true;
        }
        Token token = rest.get(index);
        for (String word : BEHIND_DELETE) {
            if (token.is(word)) {
                return true;
            }
        }
        return (token.is("NOT") && rest.is(index + 1, "INDEXED")) || (token.is("FOR") && rest.is(index + 1, "PORTION"));
    }

    /** Whether a token is a mark that may end a sentence, rather than a word. */
    private static boolean isMark(Token token) {
        return token.kind() == TokenKind.SYMBOL || SqlStringClassifier.isQuestionMark(token);
    }

    /** MySQL's {@code DELETE FROM a, b USING …} and {@code DELETE a, b FROM …}. */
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
        return (rest.is(0, "(") && !Phrases.isOne(inParentheses(rest)))
                || has(rest, "VALUES")
                || has(rest, "SELECT")
                || has(rest, "SET")
                || has(rest, "TABLE")
                || has(rest, "EXEC")
                || has(rest, "EXECUTE")
                || has(rest, "DEFAULT");
    }

    private static Tokens inParentheses(Tokens list) {
        int end = 1;
        while (end < list.size() && !list.is(end, ")")) {
            end++;
        }
        return list.part(1, end);
    }

    private static boolean has(Tokens tokens, String keyword) {
        return tokens.list().stream().anyMatch(t -> t.is(keyword));
    }

    private static boolean hasHole(Tokens tokens) {
        return tokens.list().stream().anyMatch(token -> token.kind() == TokenKind.HOLE);
    }
}
