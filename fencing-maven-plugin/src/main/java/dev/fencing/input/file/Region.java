package dev.fencing.input.file;

import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.TextFile;
import dev.fencing.rule.check.UnreadPart;
import dev.fencing.sql.SqlText;

/**
 * A part of a file.
 *
 * @param comments the comments before it, in SQL syntax
 */
public record Region(TextFile file, int start, int end, SqlText comments) {

    /** The whole file, with the allowances at its top. */
    public static Region of(TextFile file) {
        return new Region(file, 0, file.chars().length(), LineComments.header(file.chars()));
    }

    /** From a position to the end of its line, with the comment lines above it and the allowances for the file. */
    public static Region line(TextFile file, int start, String commentMark) {
        int end = file.chars().indexOf('\n', start);
        return new Region(
                file,
                start,
                end < 0 ? file.chars().length() : end,
                SqlText.builder()
                        .append(LineComments.header(file.chars()))
                        .append(LineComments.before(file.chars(), start, commentMark))
                        .build());
    }

    /** Describes this region as unread. */
    public UnreadPart unread(UnreadPart.Kind kind, String reason, String remedy) {
        return unread(
                kind, file.chars().subSequence(start, Math.min(end, file.chars().length())), reason, remedy);
    }

    /** Describes as unread some content that this region refers to. */
    public UnreadPart unread(UnreadPart.Kind kind, CharSequence content, String reason, String remedy) {
        return new UnreadPart(kind, file.path(), start, end, content, comments, reason, remedy);
    }

    /** Describes this region as a reference to something that was not found. */
    public UnreadPart missing(String what) {
        return unread(
                UnreadPart.Kind.EXECUTED,
                "",
                what + " was not found.",
                "Correct the reference. If its target is outside this build, review it and add the comment: fencing:allow <table> because <reason>");
    }
}
