package dev.fencing.sqlrules.check;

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
        Kind kind, String path, int start, int end, String content, SqlText comments, String reason, String remedy) {

    /** What is known about the part without analysing it. This decides when the part is reported. */
    public enum Kind {
        /** The part is not meant to run. It is reported only if it appears to write a protected table by name. */
        INERT,

        /** The part may hold anything. It is reported only if its content looks like a SQL write. */
        UNKNOWN,
        /** The part affects only the tables that it names. It is reported only if one of them is protected. */
        TARGETED,
        /** The part is known to be executed on the database, so it is reported whatever its content. */
        EXECUTED,
        /**
         * The part is a migration, mapper or script that cannot be opened, decoded or parsed. This is always an error.
         */
        CORRUPT;

        /** Whether the part is known to hold SQL or changes for the database. */
        public boolean isForDatabase() {
            return this != INERT && this != UNKNOWN;
        }
    }
}
