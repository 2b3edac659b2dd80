package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * Maps YAML values to their positions in the file. The YAML parser counts code points, so its positions must be
 * converted to Java string offsets.
 */
final class YamlPositions {

    private final String text;
    private final int[] offsets;

    YamlPositions(String text) {
        this.text = text;
        boolean hasSurrogates = text.codePointCount(0, text.length()) < text.length();
        this.offsets = hasSurrogates ? offsets(text) : new int[0];
    }

    private static int[] offsets(String text) {
        int[] offsets = new int[text.codePointCount(0, text.length()) + 1];
        int at = 0;
        for (int point = 0; point < offsets.length; point++) {
            offsets[point] = at;
            at += at < text.length() ? Character.charCount(text.codePointAt(at)) : 0;
        }
        return offsets;
    }

    int offset(Mark mark) {
        int point = mark.getIndex();
        return offsets.length == 0 ? Math.min(point, text.length()) : offsets[Math.min(point, offsets.length - 1)];
    }

    /**
     * Returns the text of a YAML scalar together with its position in the file. Each character has its exact position
     * if the text appears verbatim in the file. Otherwise, as with escapes, all characters point to the start of the
     * value or line.
     */
    SqlText text(ScalarEvent scalar, Mark mark) {
        int start = offset(mark);
        String value = scalar.getValue();
        if (scalar.getScalarStyle() == ScalarStyle.LITERAL) {
            return block(value, start);
        }
        int content = scalar.getScalarStyle() == ScalarStyle.PLAIN ? start : start + 1;
        return text.startsWith(value, content)
                ? SqlText.builder().append(value, content).build()
                : SqlText.builder().appendAt(value, start).build();
    }

    private SqlText block(String value, int start) {
        SqlText.Builder block = SqlText.builder();
        int line = nextLine(start);
        int at = 0;
        while (at < value.length()) {
            int end = value.indexOf('\n', at);
            int next = end < 0 ? value.length() : end + 1;
            String content = value.substring(at, end < 0 ? next : end);
            int lineEnd = endOfLine(line);
            int source = lineEnd - content.length();
            boolean isVerbatim = source >= line && text.startsWith(content, source);
            if (isVerbatim) {
                block.append(content, source);
            } else {
                block.appendAt(content, line);
            }
            block.appendAt(value.substring(at + content.length(), next), lineEnd);
            line = nextLine(line);
            at = next;
        }
        return block.build();
    }

    private int nextLine(int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end + 1;
    }

    private int endOfLine(int from) {
        int end = text.indexOf('\n', from);
        int stop = end < 0 ? text.length() : end;
        return stop > from && text.charAt(stop - 1) == '\r' ? stop - 1 : stop;
    }
}
