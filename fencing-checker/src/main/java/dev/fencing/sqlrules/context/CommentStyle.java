package dev.fencing.sqlrules.context;

/** How an allowance comment is written in a file. */
public enum CommentStyle {
    /** A SQL comment ({@code --}) directly before the statement. */
    SQL,

    /**
     * A shell comment ({@code #}) in the line above the command. Inside a one-line {@code psql -c "…"}, a {@code --}
     * comment would comment out the statement too.
     */
    SHELL
}
