package dev.fencing.sql.syntax.lex;

/** Scans tokens that start with a digit: numbers, and names such as MySQL's {@code 2fa_code}. */
final class Numbers {

    private final String text;
    private final int limit;
    private boolean name;

    Numbers(String text, int limit) {
        this.text = text;
        this.limit = limit;
    }

    /** Returns the end of the token that starts at {@code from}. */
    int end(int from) {
        int i = from;
        boolean letters = false;
        boolean hexadecimal =
                text.charAt(i) == '0' && i + 1 < limit && (text.charAt(i + 1) == 'x' || text.charAt(i + 1) == 'X');
        while (i < limit) {
            char c = text.charAt(i);
            if ((c >= '0' && c <= '9') || c == '_') {
                i++;
            } else if (c == '.' && i + 1 < limit && text.charAt(i + 1) != '.' && !letters) {
                i++;
            } else if ((c == 'e' || c == 'E') && !hexadecimal && !letters && isExponent(i + 1)) {
                i += 2;
            } else if (Characters.isWordPart(c) && c != '$') {
                letters = true;
                i++;
            } else {
                break;
            }
        }
        name = letters && !hexadecimal;
        return i;
    }

    /** Returns whether the token that {@link #end} scanned last is a name. */
    boolean wasName() {
        return name;
    }

    private boolean isExponent(int i) {
        if (i >= limit) {
            return false;
        }
        char c = text.charAt(i);
        return (c >= '0' && c <= '9')
                || ((c == '+' || c == '-') && i + 1 < limit && Character.isDigit(text.charAt(i + 1)));
    }
}
