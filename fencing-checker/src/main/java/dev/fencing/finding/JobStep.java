package dev.fencing.finding;

import java.util.List;
import java.util.Locale;

/**
 * A statement of a job table, as the reports draw it.
 *
 * @param method the method that has the statement; empty if none is known
 * @param to the states in which it leaves a row; none if it keeps the state
 */
public record JobStep(
        String table, String path, int line, String method, Actor actor, List<String> from, List<String> to) {
    public static final String NO_ROW = "(no row)";
    public static final String FREE = "(free)";
    public static final String HELD = "(held)";
    public static final String ANY = "(any)";

    /** Who runs a statement, in the order of the picture's rows. */
    public enum Actor {
        ENQUEUE,
        CLAIM,
        WORKER,
        REAPER,
        REQUEST,
        SCRIPT,
        OTHER;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public JobStep in(String file) {
        return new JobStep(table, file, line, method, actor, from, to);
    }

    public JobStep by(String name, Actor other) {
        return new JobStep(table, path, line, name, other, from, to);
    }
}
