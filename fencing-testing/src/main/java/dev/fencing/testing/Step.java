package dev.fencing.testing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A statement or commit, with the application's nearest stack frames. */
record Step(Kind kind, String sql, List<String> frames, Sender sender) {

    enum Kind {
        QUERY,
        UPDATE,
        COMMIT,
        /** A rollback, or the closing of a connection. */
        END
    }

    /** Fencing's runtime is recognised by the stack, so that this module does not depend on it. */
    enum Sender {
        APPLICATION,
        /** The runtime claims a job. Its statements depend on the time and on earlier claims. */
        RUNTIME_CLAIM,
        /** The runtime's own threads renew leases and take over expired ones. */
        RUNTIME_THREAD
    }

    private static final Pattern CLAIMER =
            Pattern.compile("dev\\.fencing\\.runtime\\.internal\\.(claim\\.(Name)?Claimer|job\\.Standbys)");
    private static final Pattern KEEPER =
            Pattern.compile("dev\\.fencing\\.runtime\\.(internal\\.(renewal\\..*|job\\.Standbys)|boot\\..*)");

    private static final Pattern LIBRARY = Pattern.compile(
            "(java|jdk|sun|kotlin|dev\\.fencing\\.(testing|runtime)|com\\.(zaxxer|baomidou|querydsl)|io\\.micrometer"
                    + "|org\\.(springframework|hibernate|apache\\.(ibatis|commons)|mybatis|jooq|jdbi|junit|mockito))\\..*|.*\\$Proxy\\d+");

    /** Hibernate fetches fifty keys at once, so such a statement occurs only in some replays. */
    private static final Pattern FETCHES_KEYS = Pattern.compile(
            "(?i)select (nextval\\([^)]*\\)|next value for \\S+|next_val .*)|update \\S+ set next_val\\b.*");

    private static final Pattern STRING = Pattern.compile("'([^']*)'");
    private static final Pattern LITERAL = Pattern.compile("'[^']*'|\\b\\d+");

    static Step here(Kind kind, String sql) {
        StackTraceElement[] stack = new Throwable().getStackTrace();
        return new Step(kind, sql.strip().replaceAll("\\s+", " "), framesOf(stack), senderOf(stack));
    }

    static boolean isLibrary(String className) {
        return LIBRARY.matcher(className).matches();
    }

    /** Returns where a text has a name as a whole word, or -1. */
    static int indexOf(String name, String text) {
        Matcher word = Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(name) + "(?!\\w)")
                .matcher(text);
        return word.find() ? word.start() : -1;
    }

    /** A commit has only the frame of its method's proxy, which shows no line. */
    static List<String> framesOf(StackTraceElement[] stack) {
        Map<String, String> frames = new LinkedHashMap<>();
        for (StackTraceElement each : stack) {
            if (frames.size() < 2 && !isLibrary(each.getClassName())) {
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

    boolean isSelect() {
        return sql.regionMatches(true, 0, "SELECT", 0, 6);
    }

    boolean mayInsert() {
        return indexOf("INSERT", sql) >= 0 || indexOf("INTO", sql) >= 0;
    }

    boolean names(Table table) {
        return indexOf(table.simpleName(), sql) >= 0;
    }

    boolean writes(Table table) {
        return has("\\b(UPDATE|INTO|DELETE FROM) (\\S+\\.)?\\W?NAME\\b", table.simpleName());
    }

    /** Whether it requires the column to be less than a value, as in {@code epoch < ?} or {@code ? > epoch}. */
    boolean compares(Table table, String column) {
        return names(table) && has("\\bNAME\\W?(, ?-?\\d+\\))? ?<(?!>)|(?<!<)>=? ?(\\S+\\.)?\\W?NAME\\b", column);
    }

    private boolean has(String pattern, String name) {
        return sql.matches("(?isU).*(" + pattern.replace("NAME", Pattern.quote(name)) + ").*");
    }

    boolean fetchesKeys() {
        return FETCHES_KEYS.matcher(sql).matches();
    }

    /** Each replay has another job, so the literals may differ. */
    boolean repeats(Step other) {
        return withoutLiterals().sql.equals(other.withoutLiterals().sql);
    }

    Step withoutLiterals() {
        return new Step(kind, LITERAL.matcher(sql).replaceAll("?"), frames, sender);
    }

    /** Keeps the end of a long statement, which has its condition. Hides the strings that may be data. */
    String brief() {
        String text = STRING.matcher(sql)
                .replaceAll(each -> Change.STATUS.matcher(each.group(1)).matches() ? "$0" : "'...'");
        return text.length() <= 140 ? text : text.substring(0, 65) + " ... " + text.substring(text.length() - 70);
    }

    private static Sender senderOf(StackTraceElement[] stack) {
        String outermost = "";
        boolean claims = false;
        for (StackTraceElement each : stack) {
            outermost = "java.base".equals(each.getModuleName()) ? outermost : each.getClassName();
            claims |= CLAIMER.matcher(each.getClassName()).matches();
        }
        if (KEEPER.matcher(outermost).matches()) {
            return Sender.RUNTIME_THREAD;
        }
        return claims ? Sender.RUNTIME_CLAIM : Sender.APPLICATION;
    }
}
