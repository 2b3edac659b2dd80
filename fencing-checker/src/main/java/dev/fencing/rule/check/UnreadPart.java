package dev.fencing.rule.check;

import dev.fencing.sql.SqlText;

/**
 * A file, or a part of one, that was not analysed.
 *
 * @param start where the part, or the reference to it, starts in the file
 * @param content the unread text, as far as it is known
 * @param comments the comments before the part, in SQL syntax; they may hold an allowance
 * @param reason why it was not analysed, as a sentence
 */
public record UnreadPart(
        Kind kind,
        String path,
        int start,
        int end,
        CharSequence content,
        SqlText comments,
        String reason,
        String remedy) {

    /** What is known about the part without reading it. */
    public enum Kind {
        /** It may hold anything, and is reported only if its content looks like a write. */
        UNKNOWN,
        /** It runs against the tables that it names, and is reported only if one of them is protected. */
        TARGETED,
        /** It runs against the database. */
        EXECUTED,
        /** It is a migration, mapper or script that cannot be opened, decoded or parsed. Always an error. */
        CORRUPT
    }
}
