package dev.fencing.sql.syntax.lex;

import dev.fencing.sql.Dialect;

/** Finds the ends of strings, quoted names and comments. */
record Quotes(String text, int limit, Dialect dialect) {

    /** The result for a quote that is never closed. */
    static final int UNCLOSED = -1;

    /** The result if no quote starts at the given position. */
    static final int NO_QUOTE = -2;

    int endOfString(int from) {
        return endOf('\'', from + 1, dialect.backslashEscapes());
    }

    int endOfDoubleQuoted(int from) {
        return endOf('"', from + 1, dialect.backslashEscapes() && dialect.doubleQuotesAreStrings());
    }

    int endOfBacktick(int from) {
        return endOf('`', from + 1, false);
    }

    int endOfBracket(int from) {
        return endOf(']', from + 1, false);
    }

    /**
     * Returns the offset after the closing quote character {@code mark}, or {@link #UNCLOSED}. A doubled quote, as in
     * {@code 'it''s'}, does not close the text.
     */
    private int endOf(char mark, int from, boolean backslash) {
        int i = from;
        if (!backslash) {
            while (true) {
                int close = find(mark, i);
                if (close < 0) {
                    return UNCLOSED;
                }
                if (close + 1 >= limit || text.charAt(close + 1) != mark) {
                    return close + 1;
                }
                i = close + 2;
            }
        }
        while (i < limit) {
            char c = text.charAt(i);
            if (c == '\\') {
                i += 2;
            } else if (c != mark) {
                i++;
            } else if (i + 1 < limit && text.charAt(i + 1) == mark) {
                i += 2;
            } else {
                return i + 1;
            }
        }
        return UNCLOSED;
    }

    /**
     * Returns the end of a prefixed string such as {@code N'…'}, {@code E'…'}, {@code q'[…]'} or {@code U&'…'}, or
     * {@link #NO_QUOTE}.
     */
    int endOfPrefixed(int from, int afterWord) {
        char first = Character.toLowerCase(text.charAt(from));
        int length = afterWord - from;
        char mark = text.charAt(afterWord);
        if (length == 1 && first == 'u' && mark == '&' && afterWord + 1 < limit) {
            char quote = text.charAt(afterWord + 1);
            if (quote == '\'' || quote == '"') {
                int close = endOf(quote, afterWord + 2, false);
                return close == UNCLOSED ? UNCLOSED : afterUescape(close);
            }
            return NO_QUOTE;
        }
        if (mark != '\'') {
            return NO_QUOTE;
        }
        char last = Character.toLowerCase(text.charAt(afterWord - 1));
        if (last == 'q' && dialect.alternativeQuotes() && (length == 1 || first == 'n')) {
            return endOfAlternative(afterWord + 1);
        }
        if (length > 1) {
            return NO_QUOTE;
        }
        return switch (first) {
            case 'e' -> endOf('\'', afterWord + 1, dialect.escapeStrings() || dialect.backslashEscapes());
            case 'n', 'b', 'x' -> endOf('\'', afterWord + 1, dialect.backslashEscapes());
            default -> NO_QUOTE;
        };
    }

    /**
     * Returns the end of an Oracle string such as {@code q'[…]'} or {@code q'!…!'}. The character after the opening
     * quote is the delimiter; a bracket is closed by its counterpart.
     */
    private int endOfAlternative(int from) {
        if (from >= limit) {
            return UNCLOSED;
        }
        int close = find(closing(text.charAt(from)) + "'", from + 1);
        return close < 0 ? UNCLOSED : close + 2;
    }

    /**
     * Returns the next offset of {@code mark}, or -1. The search stops at {@code limit}, because the text may go on far
     * beyond the range that is being scanned.
     */
    private int find(String mark, int from) {
        int at = find(mark.charAt(0), from);
        while (at >= 0 && !(at + mark.length() <= limit && text.startsWith(mark, at))) {
            at = find(mark.charAt(0), at + 1);
        }
        return at;
    }

    private int find(char mark, int from) {
        if (limit == text.length()) {
            return text.indexOf(mark, from);
        }
        int i = from;
        while (i < limit && text.charAt(i) != mark) {
            i++;
        }
        return i < limit ? i : -1;
    }

    static char closing(char opening) {
        return switch (opening) {
            case '[' -> ']';
            case '(' -> ')';
            case '{' -> '}';
            case '<' -> '>';
            default -> opening;
        };
    }

    /** Skips a trailing {@code UESCAPE '!'} clause, if there is one. */
    private int afterUescape(int close) {
        int word = skipBlanks(close);
        if (!text.regionMatches(true, word, "UESCAPE", 0, 7)) {
            return close;
        }
        int quote = skipBlanks(word + 7);
        boolean escape = quote + 2 < limit && text.charAt(quote) == '\'' && text.charAt(quote + 2) == '\'';
        return escape ? quote + 3 : close;
    }

    private int skipBlanks(int from) {
        int i = from;
        while (i < limit && Characters.isBlank(text.charAt(i))) {
            i++;
        }
        return i;
    }

    /** Returns the end of {@code $$…$$} or {@code $tag$…$tag$}, or {@link #NO_QUOTE}. */
    int endOfDollarQuoted(int from) {
        int tag = endOfDollarTag(from);
        if (tag < 0) {
            return NO_QUOTE;
        }
        int close = find(text.substring(from, tag), tag);
        return close < 0 ? UNCLOSED : close + (tag - from);
    }

    /** Returns the end of the opening tag of a dollar quote, or {@link #NO_QUOTE}. */
    int endOfDollarTag(int from) {
        if (dialect.dollarQuotes() == Dialect.DollarQuotes.NONE) {
            return NO_QUOTE;
        }
        int i = from + 1;
        if (dialect.dollarQuotes() == Dialect.DollarQuotes.TAGGED
                && i < limit
                && Characters.isWordStart(text.charAt(i))) {
            while (i < limit && Characters.isWordPart(text.charAt(i)) && text.charAt(i) != '$') {
                i++;
            }
        }
        return i < limit && text.charAt(i) == '$' ? i + 1 : NO_QUOTE;
    }

    /** Returns the end of the block comment that starts at {@code from}, or {@link #UNCLOSED}. */
    int endOfComment(int from) {
        if (!dialect.nestsComments()) {
            int close = find("*/", from + 2);
            return close < 0 ? UNCLOSED : close + 2;
        }
        int depth = 1;
        int i = from + 2;
        while (i + 1 < limit) {
            char c = text.charAt(i);
            char next = text.charAt(i + 1);
            if (c == '*' && next == '/') {
                depth--;
                i += 2;
                if (depth == 0) {
                    return i;
                }
            } else if (c == '/' && next == '*') {
                depth++;
                i += 2;
            } else {
                i++;
            }
        }
        return UNCLOSED;
    }
}
