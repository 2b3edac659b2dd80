package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.syntax.lex.Scanner;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/** Notes, while a script is split, where databases disagree on its syntax, and whether it suits the dialect. */
final class Ambiguities {

    private static final Pattern PARAMETER = Pattern.compile("#\\w{1,64}#");

    private final String text;
    private final Dialect dialect;
    private final BitSet offsets = new BitSet();
    private DialectFit fit = DialectFit.GOOD;
    private int previousEnd;
    private boolean expectsName;
    private boolean afterFrom;

    Ambiguities(String text, Dialect dialect) {
        this.text = text;
        this.dialect = dialect;
    }

    Split toSplit(List<ScriptStatement> statements) {
        return new Split(statements, fit, offsets);
    }

    boolean isRejected() {
        return fit == DialectFit.REJECTED;
    }

    /** Notes a client command, its data or a setting, which other databases do not have. */
    void skip(int from, int to) {
        offsets.set(from);
        previousEnd = Math.max(previousEnd, to);
    }

    void moveTo(int offset) {
        previousEnd = offset;
    }

    void accept(Scanner at) {
        commentsUpTo(at.start);
        previousEnd = at.end;
        switch (at.kind) {
            case STRING, QUOTED_NAME -> quoted(at);
            case SYMBOL -> symbol(at);
            case UNTERMINATED -> note(at.start, DialectFit.REJECTED);
            case WORD -> {
                if (at.firstCharacter() == '#') {
                    offsets.set(at.start);
                }
            }
            case NUMBER, PARAMETER, HOLE -> {}
        }
        expectsName = at.isWord("UPDATE") || at.isWord("INTO") || at.isWord("TABLE") || at.isWord("SET");
        afterFrom = at.isWord("FROM");
    }

    /** Examines the white space and comments after the last token. */
    void commentsUpTo(int end) {
        boolean inBlock = false;
        for (int i = previousEnd; i < end - 1; i++) {
            char c = text.charAt(i);
            char next = text.charAt(i + 1);
            if (c == '/' && next == '*') {
                if (inBlock || charAt(i + 2) == '!' || charAt(i + 3) == '!') {
                    offsets.set(i);
                }
                inBlock = true;
            } else if (c == '*' && next == '/') {
                if (!inBlock) {
                    offsets.set(i);
                }
                inBlock = false;
            } else if (c == '#' && isParameter(i)) {
                note(i, DialectFit.REJECTED);
            } else if (c == '#' && next == '>') {
                // This is more likely PostgreSQL's JSON operator than a comment.
                note(i, DialectFit.DOUBTFUL);
            } else if (c == '#' || (c == '-' && next == '-' && charAt(i + 2) > ' ' && charAt(i + 2) != '-')) {
                offsets.set(i);
            }
        }
    }

    /** Whether a comment in the place of a value or name is really a parameter such as {@code #quantity#}. */
    private boolean isParameter(int at) {
        return previousEnd > 0
                && at <= previousEnd + 1
                && (afterFrom || expectsName || "=<>(,".indexOf(charAt(previousEnd - 1)) >= 0)
                && PARAMETER.matcher(text).region(at, text.length()).lookingAt();
    }

    private void quoted(Scanner at) {
        char first = at.firstCharacter();
        if (first == '"' && expectsName && dialect.doubleQuotesAreStrings()) {
            note(at.start, DialectFit.REJECTED);
        } else if (Character.isLetter(charAt(at.end))) {
            // The quote has probably ended too early, as in 'it\'s' without escapes.
            note(at.start, DialectFit.DOUBTFUL);
        } else if (first == '$' || first == '[' || hasEscapedQuote(at)) {
            offsets.set(at.start);
        }
    }

    private boolean hasEscapedQuote(Scanner at) {
        for (int i = at.start + 1; i < at.end - 1; i++) {
            if (text.charAt(i) == '\\' && text.charAt(i + 1) == text.charAt(at.end - 1)) {
                return true;
            }
        }
        return false;
    }

    private void symbol(Scanner at) {
        char c = at.firstCharacter();
        if (c == ',' || c == '(' || c == ')' || at.isDelimiter()) {
            return;
        }
        char next = charAt(at.start + 1);
        // Brackets around a name, as in FROM [order], are SQL Server's. MySQL has no brackets at all.
        boolean isForeignBracket = c == '['
                && (dialect.hashBeginsComment()
                        || expectsName
                        || afterFrom
                        || charAt(Math.max(0, at.start - 1)) == '.');
        if (c == '`' || isForeignBracket || (c == '\\' && (next == '\'' || next == '"'))) {
            note(at.start, DialectFit.REJECTED);
        } else if (at.isSymbol('#') || ((c == '/' || c == '*') && next == '/')) {
            note(at.start, DialectFit.DOUBTFUL);
        } else if (c == '#' || (c == '-' && next == '-')) {
            offsets.set(at.start);
        }
    }

    private void note(int offset, DialectFit found) {
        offsets.set(offset);
        fit = found.compareTo(fit) > 0 ? found : fit;
    }

    private char charAt(int offset) {
        return offset < text.length() ? text.charAt(offset) : ' ';
    }
}
