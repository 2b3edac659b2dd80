package dev.fencing.sqlrules.message;

import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.CommentStyle;

/** Shows users how to write an allowance comment. */
public final class AllowanceSyntax {

    private static final String GENERAL = "fencing:allow <table>[, <table>] [until <yyyy-mm-dd>] because <reason>";

    /** The syntax of an allowance comment, with all its optional parts. */
    public static final String FORM = "-- " + GENERAL;

    private AllowanceSyntax() {}

    /**
     * Returns the end of a sentence that says where an allowance comment belongs and shows its full syntax: "directly
     * before the statement: -- fencing:allow …".
     */
    public static String withPosition(CommentStyle style) {
        return position(style) + GENERAL;
    }

    /**
     * Returns the end of a sentence that says where an allowance comment belongs and shows the comment for this table.
     */
    public static String withPosition(CommentStyle style, TableName table) {
        return position(style) + allow(table.toString());
    }

    private static String position(CommentStyle style) {
        return switch (style) {
            case SQL -> "directly before the statement: -- ";
            case SHELL -> "in the line above: # ";
        };
    }

    private static String allow(String tables) {
        return "fencing:allow " + tables + " because <reason>";
    }
}
