package dev.fencing.rule;

import java.util.List;

/**
 * A statement of a job table, as the reports draw it. This type is internal.
 *
 * @param to the states in which it leaves a row; none if it keeps the state
 */
public record JobStep(String table, String path, int line, String role, List<String> from, List<String> to) {
    public static final String NO_ROW = "(no row)";
    public static final String FREE = "(free)";
    public static final String HELD = "(held)";
    public static final String ANY = "(any)";

    public JobStep in(String file) {
        return new JobStep(table, file, line, role, from, to);
    }
}
