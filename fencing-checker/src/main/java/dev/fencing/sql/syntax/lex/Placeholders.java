package dev.fencing.sql.syntax.lex;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenKind;

/**
 * Recognises bind parameters, and the placeholders that clients and libraries replace before sending the SQL.
 *
 * <p>Some styles stand for a value, such as {@code :epoch}, and others for any text, such as {@code %PREFIX%}.
 * {@code ${x}} can be either, depending on its position in the statement.
 */
record Placeholders(String text, int limit, Dialect dialect) {

    private static final int NONE = -1;

    /** An upper bound on the length of a placeholder, which keeps the search for its end short. */
    private static final int MAX_LENGTH = 512;

    /** Returns the end of the placeholder that starts at {@code from}; negative if there is none. */
    int end(int from) {
        return switch (text.charAt(from)) {
            case '?' -> question(from);
            case ':' -> colon(from);
            case '@' -> at(from);
            case '$' -> dollar(from);
            case '#' -> charAt(from + 1) == '{' ? braces(from + 1) : hash(from);
            case '{' -> charAt(from + 1) == '{' ? braces(from) : messageFormat(from);
            case '%' -> charAt(from + 1) == '(' ? pyformat(from) : percent(from);
            case '&' -> ampersand(from);
            default -> NONE;
        };
    }

    /** Returns the token kind of a placeholder that {@link #end} has found. */
    TokenKind kind(int from) {
        char c = text.charAt(from);
        if (c == '{' || (c == '%' && charAt(from + 1) != '(') || isResourceFilter(from)) {
            return TokenKind.HOLE;
        }
        boolean serverVariable = c == '@' && charAt(from + 1) == '@';
        boolean triggerRow = c == ':' && dialect.colonTriggerRows() && isTriggerRow(from);
        return serverVariable || triggerRow ? TokenKind.WORD : TokenKind.PARAMETER;
    }

    private int question(int from) {
        char next = charAt(from + 1);
        boolean operator = next == '?' || next == '&' || (next == '|' && charAt(from + 2) != '|');
        return operator ? NONE : digits(from + 1);
    }

    private int colon(int from) {
        char next = charAt(from + 1);
        char before = from > 0 ? text.charAt(from - 1) : ' ';
        if (before == ':') {
            return NONE;
        }
        if (next == '\'' || next == '"') {
            int close = text.indexOf(next, from + 2);
            return close > from + 2 && close < limit && close - from < MAX_LENGTH ? close + 1 : NONE;
        }
        if (next == '#' && charAt(from + 2) == '{') {
            return braces(from + 2);
        }
        if (next == '{' && charAt(from + 2) == '?') {
            return braces(from + 1);
        }
        // The colon of a label ("fetch_loop:LOOP") or an array slice ("a[i:j]") does not start a parameter.
        if (Characters.isWordPart(before)) {
            return NONE;
        }
        if (Characters.isWordStart(next)) {
            return dialect.colonTriggerRows() && isTriggerRow(from) ? word(from + 1) : dottedWord(from + 1);
        }
        return Character.isDigit(next) && before != '[' ? digits(from + 1) : NONE;
    }

    private boolean isTriggerRow(int from) {
        for (String row : new String[] {"new.", "old.", "parent."}) {
            if (text.regionMatches(true, from + 1, row, 0, row.length())) {
                return true;
            }
        }
        return false;
    }

    private int at(int from) {
        char before = from > 0 ? text.charAt(from - 1) : ' ';
        if (Characters.isWordPart(before) || before == '\'' || before == '`' || before == '"') {
            return NONE;
        }
        int name = charAt(from + 1) == '@' ? from + 2 : from + 1;
        char first = charAt(name);
        if (name == from + 1 && first == '`') {
            int close = text.indexOf('`', name + 1);
            return close > 0 && close < limit && close - from < MAX_LENGTH ? close + 1 : NONE;
        }
        if (!Characters.isWordPart(first)) {
            return NONE;
        }
        return isResourceFilter(from) ? dottedWord(name) + 1 : word(name);
    }

    /**
     * Matches a placeholder that a build tool such as Maven replaces when it copies resources, as in
     * {@code @stock.table@}.
     */
    private boolean isResourceFilter(int from) {
        return text.charAt(from) == '@'
                && Characters.isWordStart(charAt(from + 1))
                && charAt(dottedWord(from + 1)) == '@';
    }

    /** Matches an iBATIS 2 parameter such as {@code #quantity#}, but not a comment or a temporary table. */
    private int hash(int from) {
        if (dialect.hashBeginsComment() || !Characters.isWordStart(charAt(from + 1))) {
            return NONE;
        }
        int close = word(from + 1);
        return charAt(close) == '#' ? close + 1 : NONE;
    }

    private int dollar(int from) {
        char next = charAt(from + 1);
        if (next == '{') {
            return braces(from + 1);
        }
        if (next == '(') {
            int close = word(from + 2);
            return close > from + 2 && charAt(close) == ')' ? close + 1 : NONE;
        }
        if (Character.isDigit(next)) {
            return digits(from + 1);
        }
        return Characters.isWordStart(next) ? word(from + 1) : NONE;
    }

    /** Returns the end of {@code {…}}, which may contain nested braces. */
    private int braces(int from) {
        int depth = 0;
        // The depth is limited because a line of many unclosed braces would otherwise be searched to its end once per
        // brace, which takes quadratic time.
        for (int i = from; i < limit && depth < MAX_LENGTH / 2; i++) {
            char c = text.charAt(i);
            if (c == '{') {
                depth++;
            } else if (c == '}' && --depth == 0) {
                return i + 1;
            } else if (c == '\n' || c == '\r') {
                return NONE;
            }
        }
        return NONE;
    }

    /**
     * Matches {@code {0}}, {@code {name}} and {@code {table-name}}. JDBC escapes such as {@code {fn now()}} and
     * {@code {ts '…'}} contain a space, so they do not match.
     */
    private int messageFormat(int from) {
        int close = from + 1;
        while (close < limit
                && close - from < MAX_LENGTH
                && (Characters.isWordPart(text.charAt(close)) || ".-".indexOf(text.charAt(close)) >= 0)) {
            close++;
        }
        return close > from + 1 && charAt(close) == '}' ? close + 1 : NONE;
    }

    /** Matches {@code %PREFIX%}, but not the modulo operator or PL/SQL's {@code cursor%FOUND}. */
    private int percent(int from) {
        char before = from > 0 ? text.charAt(from - 1) : ' ';
        if (Characters.isWordPart(before)
                || before == ')'
                || before == '"'
                || !Characters.isWordStart(charAt(from + 1))) {
            return NONE;
        }
        int close = word(from + 1);
        // "%s%s" is two format specifiers, not the placeholder "%s%".
        boolean format = close == from + 2 && (charAt(from + 1) == 's' || charAt(from + 1) == 'S');
        return charAt(close) == '%' && !format ? close + 1 : NONE;
    }

    /** Matches {@code %(epoch)s}, the named parameter of Python's database drivers. */
    private int pyformat(int from) {
        int close = word(from + 2);
        return close > from + 2
                        && charAt(close) == ')'
                        && charAt(close + 1) == 's'
                        && !Characters.isWordPart(charAt(close + 2))
                ? close + 2
                : NONE;
    }

    private int ampersand(int from) {
        if (!dialect.ampersandVariables()) {
            return NONE;
        }
        int name = charAt(from + 1) == '&' ? from + 2 : from + 1;
        if (!Characters.isWordPart(charAt(name))) {
            return NONE;
        }
        int close = word(name);
        // In SQL*Plus, a dot after the variable only ends its name. In "&schema..inventory", the second dot is the one
        // that belongs to the SQL.
        return charAt(close) == '.' ? close + 1 : close;
    }

    private int dottedWord(int from) {
        int i = word(from);
        while (charAt(i) == '.' && Characters.isWordStart(charAt(i + 1))) {
            i = word(i + 1);
        }
        return i;
    }

    private int word(int from) {
        int i = from;
        while (i < limit && Characters.isWordPart(text.charAt(i))) {
            i++;
        }
        return i;
    }

    private int digits(int from) {
        int i = from;
        while (i < limit && text.charAt(i) >= '0' && text.charAt(i) <= '9') {
            i++;
        }
        return i;
    }

    private char charAt(int i) {
        return i < limit ? text.charAt(i) : '\0';
    }
}
