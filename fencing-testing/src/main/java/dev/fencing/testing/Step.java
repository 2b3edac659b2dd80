package dev.fencing.testing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A statement or commit, with the application's nearest stack frames. */
record Step(Kind kind, String sql, List<String> frames) {

    enum Kind {
        QUERY,
        UPDATE,
        COMMIT,
        /** A rollback, or the closing of a connection. */
        END
    }

    private static final Pattern LIBRARY = Pattern.compile(
            "(java|jdk|sun|kotlin|dev\\.fencing\\.(testing|runtime)|com\\.(zaxxer|baomidou|querydsl)|io\\.micrometer"
                    + "|org\\.(springframework|hibernate|apache\\.(ibatis|commons)|mybatis|jooq|jdbi|junit|mockito))\\..*|.*\\$Proxy\\d+");

    /** Hibernate fetches fifty keys at once, so such a statement occurs only in some replays. */
    private static final Pattern FETCHES_KEYS = Pattern.compile(
            "(?i)select (nextval\\([^)]*\\)|next value for \\S+|next_val .*)|update \\S+ set next_val\\b.*");

    private static final Pattern LITERAL = Pattern.compile("'[^']*'|\\b\\d+");

    static Step here(Kind kind, String sql) {
        return new Step(kind, sql.strip().replaceAll("\\s+", " "), framesOf(new Throwable().getStackTrace()));
    }

    /** A commit has only the frame of its method's proxy, which shows no line. */
    static List<String> framesOf(StackTraceElement[] stack) {
        Map<String, String> frames = new LinkedHashMap<>();
        for (StackTraceElement each : stack) {
            if (frames.size() < 2 && !LIBRARY.matcher(each.getClassName()).matches()) {
                String method = each.getClassName().replaceFirst("\\$\\$.*", "") + "." + each.getMethodName();
                frames.putIfAbsent(
                        method,
                        "at " + method
                                + (each.getLineNumber() > 0
                                        ? "(" + each.getFileName() + ":" + each.getLineNumber() + ")"
                                        : ""));
            }
        }
        return List.copyOf(frames.values());
    }

    boolean isStatement() {
        return kind == Kind.QUERY || kind == Kind.UPDATE;
    }

    boolean fetchesKeys() {
        return FETCHES_KEYS.matcher(sql).matches();
    }

    /** Each replay has another job, so the literals may differ. */
    boolean repeats(Step other) {
        return LITERAL.matcher(sql)
                .replaceAll("?")
                .equals(LITERAL.matcher(other.sql).replaceAll("?"));
    }

    /** Keeps the end of a long statement, which has its condition. */
    String brief() {
        return sql.length() <= 140 ? sql : sql.substring(0, 65) + " ... " + sql.substring(sql.length() - 70);
    }
}
