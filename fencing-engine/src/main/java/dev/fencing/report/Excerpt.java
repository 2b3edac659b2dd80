package dev.fencing.report;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Cuts the lines of a statement out of a file, for display. */
final class Excerpt {

    /** The number of lines shown on each side of the position. */
    private static final int CONTEXT = 4;

    private static final int WIDTH = 240;
    private static final Pattern BOUNDARY = Pattern.compile("^\\s*+(?:$|//|--)|(?:[;{}]|\\*/)\\s*+(?:$|//|--)");

    private Excerpt() {}

    static String of(String path, Lines lines, int offset) {
        int line = lines.line(offset);
        CharSequence text = lines.view(line);
        if (text.length() > WIDTH) {
            // One line can hold a whole dump.
            int column = Math.min(lines.column(offset) - 1, text.length());
            int from = column < WIDTH / 2 ? 0 : column;
            return (from > 0 ? "…" : "")
                    + Printable.shortened(
                                    text.subSequence(from, Math.min(text.length(), from + WIDTH + 1))
                                            .toString(),
                                    WIDTH)
                            .strip();
        }
        boolean java = path.endsWith(".java");
        int first = line;
        // In Java, the position can be an argument or a string inside the statement.
        while (java && first > Math.max(1, line - CONTEXT) && continues(lines, first - 1)) {
            first--;
        }
        int last = line;
        boolean multiline = java || path.endsWith(".sql");
        while (multiline && last < line + CONTEXT && continues(lines, last)) {
            last++;
        }
        String excerpt = IntStream.rangeClosed(first, last)
                .mapToObj(lines::text)
                .collect(Collectors.joining("\n"))
                .stripTrailing()
                .stripIndent();
        return (java && first > 1 && continues(lines, first - 1) ? "…\n" : "")
                + Printable.clean(excerpt)
                + (multiline && continues(lines, last) ? " …" : "");
    }

    /** Whether a statement goes on from this line to the next, and both are short enough to show. */
    private static boolean continues(Lines lines, int line) {
        return line < lines.count()
                && lines.view(line).length() <= WIDTH
                && lines.view(line + 1).length() <= WIDTH
                && !BOUNDARY.matcher(lines.view(line)).find();
    }
}
