package dev.fencing.report;

/** Makes untrusted text safe to print: it cannot move the cursor, colour the terminal or break an encoding. */
public final class Printable {

    private static final int WIDTH = 160;

    private Printable() {}

    /** Replaces control characters and unpaired surrogates, except line ends and tabs. */
    public static String clean(String text) {
        StringBuilder clean = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (Character.isHighSurrogate(c)
                    && at + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(at + 1))) {
                clean.append(c).append(text.charAt(++at));
            } else {
                clean.append(isFit(c) ? c : '\uFFFD');
            }
        }
        return clean.toString();
    }

    /** Cleans a text, and replaces its line ends with spaces. */
    static String oneLine(String text) {
        return clean(text).replace('\n', ' ');
    }

    /** Cleans a text and cuts it after {@code limit} characters. */
    static String shortened(String text, int limit) {
        return clean(text.length() > limit ? text.substring(0, limit) + "…" : text);
    }

    private static boolean isFit(char c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL -> c == '\n' || c == '\t';
            case Character.SURROGATE, Character.UNASSIGNED, Character.FORMAT -> false;
            default -> true;
        };
    }

    /** Returns a source line with a caret below the column. A very long line is cut around the column. */
    static String withCaret(String line, int column) {
        int at = Math.min(column - 1, line.length());
        int from = Math.max(0, Math.min(at - WIDTH / 2, line.length() - WIDTH));
        int to = Math.min(line.length(), from + WIDTH);
        StringBuilder caret = new StringBuilder(from > 0 ? " " : "");
        for (int i = from; i < at; i++) {
            caret.append(line.charAt(i) == '\t' ? '\t' : ' ');
        }
        String shown = (from > 0 ? "…" : "") + line.substring(from, to) + (to < line.length() ? "…" : "");
        return clean(shown).replace('\n', '\uFFFD') + "\n" + caret + "^";
    }
}
