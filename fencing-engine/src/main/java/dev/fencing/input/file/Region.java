package dev.fencing.input.file;

import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.UnreadPart;

/**
 * A range of characters in a file, at which a finding can be reported.
 *
 * @param comments the comments that may hold a {@code fencing:allow} for this range, converted to SQL comments
 */
public record Region(TextFile file, int start, int end, SqlText comments) {

    /** Returns a region for the whole file, with any {@code fencing:allow-file} comments at the top of the file. */
    public static Region of(TextFile file) {
        return of(file, 0, file.text().length());
    }

    /** The same for a part of the file. */
    public static Region of(TextFile file, int start, int end) {
        return new Region(file, start, end, LineComments.header(file.text()));
    }

    /**
     * Returns the region from {@code start} to the end of its line. The region's comments are the comment lines
     * directly above that line, and the file's {@code fencing:allow-file} comments.
     */
    public static Region line(TextFile file, int start, String commentMark) {
        int end = file.text().indexOf('\n', start);
        return new Region(
                file,
                start,
                end < 0 ? file.text().length() : end,
                SqlText.concat(LineComments.header(file.text()), LineComments.before(file.text(), start, commentMark)));
    }

    /** Returns an {@link UnreadPart} which reports that the text of this region could not be analysed. */
    public UnreadPart unread(UnreadPart.Kind kind, String reason, String remedy) {
        return unread(
                kind, file.text().substring(start, Math.min(end, file.text().length())), reason, remedy);
    }

    /**
     * Returns an {@link UnreadPart} that is reported at this region. {@code content} is the text that was not analysed,
     * for cases where that differs from the region's own text.
     */
    public UnreadPart unread(UnreadPart.Kind kind, String content, String reason, String remedy) {
        return new UnreadPart(kind, file.path(), start, end, content, comments, reason, remedy);
    }

    /** Shortens each URL among the names of locations to its scheme, because the rest may have a password. */
    public static String withoutUrls(String locations) {
        return locations.replaceAll("(?<!file:)(?<=\\w:)//\\S++", "//…");
    }

    /**
     * Returns an {@link UnreadPart} which reports that this region refers to something that was not found, such as an
     * included file.
     */
    public UnreadPart missing(String what) {
        return unread(UnreadPart.Kind.EXECUTED, "", withoutUrls(what) + " was not found.", "Correct the reference.");
    }
}
