package dev.fencing.rule.message;

import dev.fencing.rule.context.CommentStyle;
import dev.fencing.table.TableName;

/** Shows users how to write an allowance comment. */
public final class AllowanceSyntax {

    private static final String GENERAL = "fencing:allow <table>[, <table>] [until <yyyy-mm-dd>] because <reason>";

    /** The general form of the comment. */
    public static final String FORM = "-- " + GENERAL;

    private AllowanceSyntax() {}

    /** Returns the comment that allows writes to these tables. */
    public static String forTables(String tables) {
        return "-- " + allow(tables);
    }

    /** Returns where the comment belongs, followed by its general form. */
    public static String withPosition(CommentStyle style) {
        return position(style) + GENERAL;
    }

    /** Returns where the comment belongs, followed by the comment for one table. */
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
