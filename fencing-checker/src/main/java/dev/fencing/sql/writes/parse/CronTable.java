package dev.fencing.sql.writes.parse;

import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.ArrayList;
import java.util.List;

/** Finds the SQL that a statement stores in pg_cron's table {@code cron.job}, from which the scheduler runs it. */
final class CronTable {

    private CronTable() {}

    /** Returns the values for the column {@code command}, if the table's name ends at {@code at}. */
    static List<Range> commands(TokenCursor code, int at) {
        if (!code.is(at - 1, ".") || !isName(code, at, "job") || !isName(code, at - 2, "cron")) {
            return List.of();
        }
        int end = code.find(at, code.size(), ";");
        List<Range> commands = new ArrayList<>();
        if (code.is(at - 3, "UPDATE")) {
            int set = code.find(at, end, "SET");
            for (Range each : code.ranges(Math.min(set + 1, end), code.find(set, end, "FROM", "WHERE", "RETURNING"))) {
                if (isName(code, each.from(), "command") && code.is(each.from() + 1, "=")) {
                    commands.add(new Range(each.from() + 2, each.to()));
                }
            }
        } else if (code.is(at - 3, "INTO") && code.closing(at + 1) > 0) {
            int column = code.columnNames(at + 1).indexOf("command");
            // The loop begins at VALUES, and then visits the comma before each further row.
            int before = code.closing(at + 1) + 1;
            while (column >= 0 && code.isAny(before, "VALUES", ",") && code.closing(before + 1) > 0) {
                code.ranges(before + 2, code.closing(before + 1)).stream()
                        .skip(column)
                        .findFirst()
                        .ifPresent(commands::add);
                before = code.closing(before + 1) + 1;
            }
        }
        return commands;
    }

    private static boolean isName(TokenCursor code, int at, String name) {
        return code.isName(at) && code.lowerCase(at).equals(name);
    }
}
