package dev.fencing.sql.syntax.lex;

/** Finds the end of an operator or punctuation mark. */
final class Operators {

    private static final String CUSTOM = "+-*/<>=~!@#%^&|";

    private Operators() {}

    /**
     * Returns the length of the operator at {@code from}.
     *
     * @param custom whether any run of operator characters is an operator, as in PostgreSQL (manual, "Lexical
     *     Structure"); otherwise only the common operators are recognised
     */
    static int length(String text, int from, int limit, boolean custom) {
        char c = text.charAt(from);
        if (c == '?') {
            // A lone ? is a parameter and does not get here. This is one of PostgreSQL's JSON operators ?| and ?&, or
            // ??, which is JDBC's escape for a question mark.
            return 2;
        }
        return custom && CUSTOM.indexOf(c) >= 0 ? customLength(text, from, limit) : commonLength(text, from, limit);
    }

    private static int customLength(String text, int from, int limit) {
        int end = from;
        boolean mayEndInSign = false;
        while (end < limit && CUSTOM.indexOf(text.charAt(end)) >= 0) {
            char c = text.charAt(end);
            char next = end + 1 < limit ? text.charAt(end + 1) : ' ';
            if (end > from && ((c == '-' && next == '-') || (c == '/' && next == '*'))) {
                break;
            }
            // In "=@epoch" and "<%PREFIX%", the operator ends where the placeholder starts.
            if (end > from
                    && (c == '@' || c == '%' || c == '#')
                    && Characters.isWordStart(next)
                    && text.charAt(end - 1) != '<') {
                break;
            }
            if (c == '#' && next == '{') {
                break;
            }
            mayEndInSign |= "~!@#%^&|".indexOf(c) >= 0;
            end++;
        }
        if (end < limit && text.charAt(end) == '?' && text.charAt(end - 1) == '@') {
            return end + 1 - from;
        }
        while (!mayEndInSign && end - from > 1 && (text.charAt(end - 1) == '+' || text.charAt(end - 1) == '-')) {
            end--;
        }
        return Math.max(1, end - from);
    }

    private static int commonLength(String text, int from, int limit) {
        char a = text.charAt(from);
        char b = from + 1 < limit ? text.charAt(from + 1) : ' ';
        char c = from + 2 < limit ? text.charAt(from + 2) : ' ';
        return switch (a) {
            case '<' ->
                b == '=' && c == '>'
                        ? 3
                        : b == '=' || b == '>' || b == '<' || (b == '@' && !Characters.isWordStart(c)) ? 2 : 1;
            case '>' -> b == '=' || b == '>' ? 2 : 1;
            case '!' -> b == '=' || b == '<' || b == '>' ? 2 : 1;
            case '|' -> b == '|' || b == '=' ? 2 : 1;
            case ':' -> b == ':' || b == '=' ? 2 : 1;
            case '-' -> b == '>' ? (c == '>' ? 3 : 2) : b == '=' ? 2 : 1;
            case '#' -> b == '>' ? (c == '>' ? 3 : 2) : 1;
            case '=' -> b == '>' ? 2 : 1;
            case '^', '+', '/', '%' -> b == '=' ? 2 : 1;
            case '*' -> b == '=' || b == '*' ? 2 : 1;
            case '&' -> b == '&' || b == '=' ? 2 : 1;
            case '@' -> b == '>' || b == '@' || b == '?' ? 2 : 1;
            default -> 1;
        };
    }
}
