package dev.fencing.baseline;

import java.util.regex.Pattern;

/**
 * Identical findings in one file that a baseline suppresses.
 *
 * @param path the file, relative to the root of the build, with forward slashes
 * @param rule the rule id
 * @param fingerprint a hash that does not change when lines move
 * @param count how many findings are suppressed; a further one is reported
 * @param text the source line of the first finding or write
 * @param version how the fingerprint was computed: {@link #LEGACY} or {@link #CURRENT}
 */
public record BaselineEntry(String path, String rule, String fingerprint, int count, String text, int version) {

    public static final int LEGACY = 1;
    public static final int CURRENT = 2;

    private static final int LONGEST_TEXT = 120;

    /** One line can be a whole dump, so only this many characters on each side of a position are read. */
    private static final int CONTEXT = 500;

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}&&[^\\t\\p{Co}]]");

    /** What a finding must have in common with an entry. */
    record Key(String path, String rule, String fingerprint, int version) {}

    Key key() {
        return new Key(path, rule, fingerprint, version);
    }

    /** Returns the line at a position as an entry records it. */
    static String text(CharSequence source, int position) {
        int at = Math.max(0, Math.min(position, source.length()));
        int start = at;
        while (start > Math.max(0, at + 1 - CONTEXT) && !isLineEnd(source.charAt(start - 1))) {
            start--;
        }
        int end = at;
        while (end < Math.min(source.length(), at + 1 + CONTEXT) && !isLineEnd(source.charAt(end))) {
            end++;
        }
        String line = source.subSequence(start, end).toString().strip();
        return UNPRINTABLE
                .matcher(line.length() > LONGEST_TEXT ? line.substring(0, LONGEST_TEXT) + "…" : line)
                .replaceAll("\uFFFD");
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }

    public BaselineEntry withCount(int newCount) {
        return new BaselineEntry(path, rule, fingerprint, newCount, text, version);
    }
}
