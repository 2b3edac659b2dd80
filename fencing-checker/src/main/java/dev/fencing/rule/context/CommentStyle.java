package dev.fencing.rule.context;

/** How an allowance comment is written in a file. */
public enum CommentStyle {
    /** With {@code --}, directly before the statement. */
    SQL,

    /** With {@code #}, in the line above. In a one-line {@code psql -c "…"}, {@code --} would hide the statement. */
    SHELL
}
